import * as z from 'zod'
import { parameterSchema } from '@/engine/core'
import { deploymentStatusSchema } from '@/engine/protocol/record/statuses'
import { contentId, graphInput, graphSchema, hex32, timeMs, workflowId } from './ids'
import { nextPage, pageQuery } from './pages'
import { roleSchema, yourRole } from './roles'

/** Path of one workflow. */
export const workflowParams = z.object({ id: workflowId })

const deploymentRefSchema = z.object({
  id: hex32,
  name: z.string(),
  status: deploymentStatusSchema,
  version: z.int(),
  /** The workflow’s revision that the newest version was made from; null when unknown. */
  revision: z.int().nullable(),
  bundleId: contentId,
  /** The workflow has edits that change its behaviour and are not deployed yet. Names and positions do not count. */
  ahead: z.boolean(),
})

/** A workflow as lists show it. */
export const workflowSummarySchema = z.object({
  id: workflowId,
  name: z.string(),
  summary: z.string(),
  tags: z.array(z.string()),
  revision: z.int(),
  createdMs: timeMs,
  updatedMs: timeMs,
  /** Number of bricks, and their ids in the order of the file, at most 12. */
  bricks: z.int(),
  brickIds: z.array(z.string()),
  /** Deployments that are not closed, newest first. */
  deployments: z.array(deploymentRefSchema),
  role: yourRole,
})
export type WorkflowSummary = z.output<typeof workflowSummarySchema>

/** A workflow with the graph of its newest revision. */
export const workflowSchema = workflowSummarySchema.extend({ graph: graphSchema })
export type Workflow = z.output<typeof workflowSchema>

/** `GET workflows`: last edited first; all of them without `limit`. */
export const workflowListQuery = z.object({
  search: z.string().max(200).optional().meta({ description: 'Words that all occur in the name, the summary or a tag.' }),
  tag: z.string().max(40).optional().meta({ description: 'Only workflows with this tag.' }),
  ...pageQuery,
})
export const workflowListSchema = z.object({
  workflows: z.array(workflowSummarySchema),
  cursor: nextPage,
  /** How many there are in all pages. */
  total: z.int(),
  /** The tags of all workflows, the commonest first, at most 50. */
  tags: z.array(z.object({ tag: z.string(), count: z.int() })),
})

/** `POST workflows`: from a graph, from a template, or empty. */
export const createWorkflowSchema = z.object({
  name: z.string().trim().min(1).max(120).optional(),
  graph: graphInput.optional(),
  template: z.string().max(80).optional(),
  numbered: z.boolean().optional().meta({ description: 'If another workflow has this name, a number is appended.' }),
  saveId: z
    .string()
    .min(8)
    .max(64)
    .optional()
    .meta({ description: 'An idempotency key: the same caller’s repeated request within a day returns the same workflow.' }),
})

/** `PUT workflows/{id}`: `revision` is the one this graph was edited from; `saveId` makes a repeated save one revision. */
export const saveWorkflowSchema = z.object({ revision: z.int().min(0), graph: graphInput, saveId: z.string().min(8).max(64).optional() })

/** The answer to a save. */
export const savedWorkflowSchema = z.object({ id: workflowId, name: z.string(), revision: z.int(), updatedMs: timeMs })
export type SavedWorkflow = z.output<typeof savedWorkflowSchema>

/** What a 409 (`stale_revision`) carries under `current`. */
export const staleSaveSchema = z.object({ revision: z.int(), updatedMs: timeMs, graph: graphSchema })
export type StaleSave = z.output<typeof staleSaveSchema>

/** `DELETE workflows/{id}`: hidden, and undone by `POST workflows/{id}/restore`. */
export const deletedWorkflowSchema = z.object({ id: workflowId, deletedMs: timeMs })

/** `GET deleted-workflows`. `keptUntilMs` is null for one that is kept for ever. */
export const deletedListQuery = z.object(pageQuery)
export const deletedListSchema = z.object({
  workflows: z.array(deletedWorkflowSchema.extend({ name: z.string(), keptUntilMs: timeMs.nullable(), role: roleSchema })),
  cursor: nextPage,
})

/** `GET workflows/{id}/revisions`: `before` is a revision’s number, `labelled` leaves out what has no label. */
export const revisionListQuery = z.object({
  before: z.coerce.number().int().min(1).optional(),
  limit: z.coerce.number().int().min(1).max(200).default(200),
  labelled: z.stringbool().default(false),
})

const revisionSummary = z.object({
  n: z.int(),
  name: z.string(),
  /** The name that someone gave this version; null for an autosave. */
  label: z.string().nullable(),
  bricks: z.int(),
  createdMs: timeMs,
  /** The deployments whose current version was made from this revision. */
  deployments: z.array(deploymentRefSchema.pick({ id: true, name: true, status: true, version: true })),
})
export type RevisionSummary = z.output<typeof revisionSummary>

/** The revisions, newest first. `more` is true if there are older ones. */
export const revisionListSchema = z.object({ revisions: z.array(revisionSummary), more: z.boolean() })
/** Path of one revision. */
export const revisionParams = z.object({ id: workflowId, n: z.coerce.number().int().min(1) })
/** One revision with its graph. */
export const revisionSchema = z.object({ n: z.int(), label: z.string().nullable(), createdMs: timeMs, graph: graphSchema })
/** `PUT workflows/{id}/revisions/{n}`: names a revision; null takes the name away. */
export const labelRevisionSchema = z.object({ label: z.string().trim().min(1).max(80).nullable() })
/** The response to labelling a revision. */
export const labelledRevisionSchema = z.object({ n: z.int(), label: z.string().nullable() })

/** `POST shares`: keeps a graph under its content id. */
export const shareRequestSchema = z.object({ graph: graphInput })
export const sharedSchema = z.object({ cid: contentId, path: z.string() })
export const shareParams = z.object({ cid: contentId })
export const sharedGraphSchema = z.object({ cid: contentId, graph: graphSchema, createdMs: timeMs })

/** A template as the gallery lists it. Published templates store this, so a new field must be optional or have a default. */
export const templateSummarySchema = z.object({
  slug: z.string(),
  name: z.string(),
  summary: z.string(),
  tags: z.array(z.string()),
  /** The number of bricks, and the distinct brick ids among them. */
  bricks: z.int(),
  brickIds: z.array(z.string()),
  topics: z.array(z.string()),
  group: z
    .enum(['prices', 'data', 'outcomes', 'records', 'alerts', 'chainlink'])
    .optional()
    .meta({ description: 'The job under which a shipped template is listed.' }),
  icon: z.string().optional().meta({ description: 'The name of its card’s icon in Lucide.' }),
  reads: z.string().optional().meta({ description: 'What it reads, in a few words.' }),
  action: z.string().optional().meta({ description: 'What it writes or sends, in a few words.' }),
  /** Further search words. */
  keywords: z.array(z.string()),
  /** What it reads: real sources, the demo market, or the local chain alone. Null, as is `cost`, where it does not compile. */
  data: z.enum(['internet', 'demo', 'local']).nullable(),
  /** What the user must provide, in words. */
  needs: z.array(z.string()),
  /** Whether a value that it writes depends on a single source, whose plausible wrong number no guard can detect. */
  oneSource: z.boolean(),
  /** Gas as a quote counts it, at the prices of `basis`. Null if the template writes to a Substrate chain. */
  cost: z
    .object({
      basis: z.object({ workers: z.int(), gasPriceWei: z.string(), coinUsd: z.string() }),
      writesPerRun: z.int(),
      weiPerWrite: z.string().nullable(),
      weiPerMonthAtLeast: z.string().nullable(),
      weiPerMonthAtMost: z.string().nullable(),
    })
    .nullable(),
  parameters: z.array(parameterSchema).meta({ description: 'The fields of its form, and the settings of `graph` that they fill.' }),
  isPublished: z.boolean().meta({ description: 'True if a member published it, false if it is a file of the installation.' }),
  publishedBy: z.string().optional().meta({ description: 'The name of the member who published it.' }),
  canEdit: z.boolean().optional().meta({ description: 'Of a published template: whether the caller may replace or remove it.' }),
})
/** `GET templates`. */
export const templateListSchema = z.object({ templates: z.array(templateSummarySchema) })
export type TemplateSummary = z.output<typeof templateSummarySchema>
export const templateParams = z.object({ slug: z.string().regex(/^[a-z0-9-]{1,80}$/) })
export const templateSchema = templateSummarySchema.extend({
  graph: graphSchema.meta({ description: 'Its graph, without the parameters.', schemaOf: 'graph' }),
  packedGraph: graphSchema
    .optional()
    .meta({ description: 'If the template has custom bricks: the graph as it was published, with its definitions and parameters.' }),
})
/** `POST templates`. */
export const publishTemplateSchema = z.object({
  graph: graphInput,
  slug: templateParams.shape.slug.optional().meta({ description: 'The published template to replace. Without it, a new one is added.' }),
})
/** The reply to publishing or removing a template. */
export const templateSlugSchema = z.object({ slug: z.string() })
