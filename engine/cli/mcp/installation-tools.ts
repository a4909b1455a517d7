import type { McpServer } from '@modelcontextprotocol/server'
import * as z from 'zod'
import type { ReplyOf } from '../../sdk/client'
import { withoutFixes } from '../../sdk/run/compile'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { compileGraph } from '../compile-graph'
import { withRemoteHostWarnings } from '../deploying/host-warnings'
import { cardsOf } from '../terminal/print-findings'
import { deploymentWarnings } from './deployment-warnings'
import { explainRun } from './explain-run'
import { type Installation, requireInstallation } from './installation'
import { refuseMisspeltSettings } from './misspelt-settings'
import { toolResult } from './tool-result'
import { completeWorkflow, workflowInput } from './workflow-input'

const readOnly = { readOnlyHint: true, openWorldHint: false }
const workflowId = z.string().regex(/^[a-z0-9]{8,40}$/)
const hexId = z.string().regex(/^0x[0-9a-f]{64}$/)
const MAX_ITEMS = 200
const FAILURES = ['failed', 'refused', 'partly_settled'] as const

/** Registers the tools that read from an installation or save to it. */
export function registerInstallationTools(server: McpServer, installation: Installation | undefined): void {
  server.registerTool(
    'get_workflow',
    {
      description: 'Returns a saved workflow and its revision.',
      inputSchema: z.strictObject({ id: workflowId.describe('The last part of the editor’s URL.') }),
      annotations: readOnly,
    },
    ({ id }) =>
      toolResult(async () => {
        const { revision, graph, deployments } = await requireInstallation(installation).client.getWorkflow({ params: { id } })
        return { id, revision, workflow: graph, deployments }
      }),
  )

  server.registerTool(
    'save_workflow',
    {
      description:
        'Saves a workflow, and returns a link to its deploy sheet with the warnings about deploying it. It deploys nothing: give both to the owner, who signs there.',
      inputSchema: z.strictObject({
        workflow: workflowInput,
        replaces: z
          .object({ id: workflowId, revision: z.int().min(0) })
          .optional()
          .describe('The saved workflow that this is a new revision of. Without it, a new one is created.'),
      }),
      annotations: { readOnlyHint: false, destructiveHint: false, openWorldHint: false },
    },
    ({ workflow, replaces }) =>
      toolResult(
        async () => {
          const { client, url } = requireInstallation(installation)
          const graph = await completeWorkflow(workflow, installation)
          const refusal = await refuseMisspeltSettings(graph)
          if (refusal) return refusal
          const { compiled, diagnostics } = compile(graph, (await compileGraph(graph)).catalogue, { deploying: true })
          const { id, revision } = await (replaces
            ? client.saveWorkflow({ params: { id: replaces.id }, body: { revision: replaces.revision, graph } })
            : client.createWorkflow({ body: { graph } }))
          const next = compiled
            ? { warnings: await deploymentWarnings(client, id, graph, makeBundle(compiled)), deployUrl: `${url}/w/${id}?deploy=1` }
            : { warning: 'The workflow is saved, but it cannot be deployed until its errors are fixed.' }
          return {
            id,
            revision,
            editorUrl: `${url}/w/${id}`,
            ...next,
            diagnostics: withoutFixes(await withRemoteHostWarnings(diagnostics, client, graph)),
          }
        },
        (result) => !('id' in result),
      ),
  )

  server.registerTool(
    'explain_run',
    {
      description:
        'Explains why a run of a deployment failed: which bricks failed at how many workers, which deliveries reverted, and what to do. `retry` is there if the owner can retry its chain event. With `deployment`, `findings` lists what is wrong with it now, even if no run failed.',
      inputSchema: z.strictObject({
        run: hexId.optional().describe('Defaults to the newest run that failed, was refused or settled only partly.'),
        deployment: hexId.optional().describe('Limits that search to one deployment.'),
      }),
      annotations: readOnly,
    },
    ({ run, deployment }) =>
      toolResult(async () => {
        const { client, url } = requireInstallation(installation)
        const id = run ?? (await newestFailure(client, deployment))
        const current = deployment === undefined ? {} : await currentFindings(client, url, deployment)
        if (id === undefined) return { ...current, message: 'No stored run has failed, been refused or settled only partly.' }
        const found = await client.getRun({ params: { id } })
        return { ...current, ...explainRun(found), ...(await offeredRetry(client, url, found)), url: `${url}/runs/${id}` }
      }),
  )
}

/** An unknown deployment gives no list, because an empty one would mean that nothing is wrong. */
async function currentFindings(client: Installation['client'], url: string, id: string) {
  try {
    const deployment = await client.getDeployment({ params: { id } })
    return { findings: cardsOf(deployment, url) }
  } catch (error) {
    return { findingsError: error instanceof Error ? error.message : String(error) }
  }
}

/** Tells where the owner retries a run’s event, if it is among the newest open items. That needs the owner’s signature, so no tool does it. */
async function offeredRetry(client: Installation['client'], url: string, { id, number, deploymentId }: ReplyOf<'getRun'>) {
  try {
    const { items } = await client.listOpenItems({ params: { id: deploymentId }, query: { limit: MAX_ITEMS } })
    const item = items.find(({ runId, slot }) => runId === id && slot < 0)
    if (!item?.canRetry || item.paydayMs !== undefined) return {}
    const command = `phat deployments retry ${deploymentId} --item ${number} --key-file KEY`
    return { retry: { url: `${url}/deployments/${deploymentId}`, command } }
  } catch (error) {
    return { retryError: error instanceof Error ? error.message : String(error) }
  }
}

async function newestFailure(client: Installation['client'], deployment: string | undefined): Promise<string | undefined> {
  const lists = await Promise.all(
    FAILURES.map((status) => client.listRuns({ query: { status, limit: 1, ...(deployment ? { deployment } : {}) } })),
  )
  return lists.flatMap(({ runs }) => runs).sort((a, b) => b.createdMs - a.createdMs)[0]?.id
}
