import * as z from 'zod'
import { deploymentTermsSchema } from '@/engine/core'
import { graphInput } from './ids'

/** `POST deployments/{id}/rehearsals`: the new version. A term that is left out keeps its current value, except for `stateFrom` and `carriesState`. */
export const rehearsalRequestSchema = z.object({
  graph: graphInput,
  targets: deploymentTermsSchema.shape.targets.optional(),
  committee: deploymentTermsSchema.shape.committee.optional(),
  chains: deploymentTermsSchema.shape.chains,
  validityMs: deploymentTermsSchema.shape.validityMs.optional(),
  stateFrom: deploymentTermsSchema.shape.stateFrom,
  carriesState: deploymentTermsSchema.shape.carriesState,
})
export type RehearsalRequest = z.input<typeof rehearsalRequestSchema>
