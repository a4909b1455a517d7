import type { SignedAct } from '../../protocol/deploy/act'
import type { SealCiphertexts } from '../../protocol/sealing/ciphertexts'
import { ApiError, type Client } from '../../sdk/client'
import type { Graph } from '../../workflow/graph/graph'
import { oneLine } from '../terminal/safe-console'
import type { Deployment } from './find-deployment'
import { isTransient } from './signed-action'

interface VersionRequest {
  graph: Graph
  ciphertexts: SealCiphertexts[] | undefined
  discardState: boolean
}

/**
 * Sends signed actions, and keeps the deployment’s workflow in the web app equal to the file. One instance serves all attempts of a command,
 * so that they share one new workflow.
 */
export function createSender(client: Client) {
  let created: { workflowId: string; revision: number } | undefined
  let isOutcomeUnknown = false

  return {
    async send(signed: SignedAct, request: VersionRequest): Promise<void> {
      const { act } = signed
      if (act.action === 'deploy' && !created) {
        const { id, revision } = await client.createWorkflow({ body: { graph: request.graph } })
        created = { workflowId: id, revision }
      }
      try {
        const body = { ...request, signed }
        const { warnings = [] } = await (act.action === 'deploy'
          ? client.deploy({ body: { ...body, ...created } })
          : client.upgradeDeployment({ params: { id: act.deployment }, body }))
        // The quote has the other warnings. It lacks this one, because anybody can request it.
        for (const { code, message, remedy } of warnings)
          if (code === 'sealed_secret_stored') console.error(oneLine(`warning ${code}: ${message} ${remedy}`))
      } catch (error) {
        isOutcomeUnknown ||= isTransient(error)
        throw error
      }
    },

    /** Saves the file as a new revision after an upgrade, unless that would replace edits. Takes the deployment as it was before. */
    async updateWorkflow({ workflow }: Deployment, graph: Graph): Promise<void> {
      if (!workflow || workflow.deleted) return
      if (workflow.ahead)
        return console.error('Warning: the workflow in the web app has edits that were not deployed, so it was not updated.')
      const saving = client.saveWorkflow({ params: { id: workflow.id }, body: { graph, revision: workflow.revision } })
      await warnOnFailure(saving, 'the workflow in the web app was not updated')
    },

    /** Deletes the new workflow if the deployment was refused, or if another job created it first. */
    async cleanUp(deployment: Deployment | undefined): Promise<void> {
      if (!created || (deployment ? deployment.workflowId === created.workflowId : isOutcomeUnknown)) return
      const params = { id: created.workflowId }
      const deleting = client
        .getWorkflow({ params })
        .then(({ deployments }) => (deployments.length > 0 ? undefined : client.deleteWorkflow({ params })))
      await warnOnFailure(deleting, 'an unused workflow remains in the web app')
    },
  }
}

/** Prints a warning instead of failing if the installation refuses a request. */
export async function warnOnFailure(request: Promise<unknown>, consequence: string): Promise<void> {
  try {
    await request
  } catch (error) {
    if (!(error instanceof ApiError)) throw error
    console.error(`Warning: ${consequence}. ${error.message}`)
  }
}
