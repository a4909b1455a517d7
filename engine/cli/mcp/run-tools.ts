import type { McpServer } from '@modelcontextprotocol/server'
import * as z from 'zod'
import type { RunOptions } from '../../sdk/options'
import { compile, dryRun, stress } from '../../sdk/run'
import type { Graph } from '../../workflow/graph/graph'
import { compileGraph } from '../compile-graph'
import { withRemoteHostWarnings } from '../deploying/host-warnings'
import type { Installation } from './installation'
import { refuseMisspeltSettings } from './misspelt-settings'
import { shortenValues, toolResult } from './tool-result'
import { completeWorkflow, workflowInput } from './workflow-input'

const sources = {
  data: z
    .enum(['offline', 'sample', 'live'])
    .default('offline')
    .describe(
      'offline: only “replies” and the simulated demo market. sample: made-up responses of the templates’ sources. live: real requests.',
    ),
  replies: z
    .record(z.string(), z.strictObject({ status: z.int().default(200), body: z.string() }))
    .default({})
    .describe('Responses by URL, used instead of the network.'),
  trigger: z.record(z.string(), z.unknown()).optional().describe('The input that starts the run. Defaults to the trigger’s sample.'),
}
const count = z.int().min(0).max(31).default(0)
// A live run sends the workflow’s requests, which may be POSTs.
const annotations = { readOnlyHint: false, destructiveHint: false, openWorldHint: true }

/** Registers the tools that check a workflow in this process. */
export function registerRunTools(server: McpServer, installation: Installation | undefined): void {
  server.registerTool(
    'compile',
    {
      description:
        'Checks a workflow. Returns its diagnostics, and if it has no errors its bundle id, the type of each output and its hosts.',
      inputSchema: z.strictObject({ workflow: workflowInput }),
      annotations: { readOnlyHint: true, openWorldHint: false },
    },
    ({ workflow }) =>
      toolResult(
        async () => {
          const graph = await completeWorkflow(workflow, installation)
          const result = (await refuseMisspeltSettings(graph)) ?? (await compile(graph))
          if (!installation) return result
          return { ...result, diagnostics: await withRemoteHostWarnings(result.diagnostics, installation.client, graph) }
        },
        ({ ok }) => !ok,
      ),
  )

  server.registerTool(
    'dry_run',
    {
      description:
        'Runs a workflow with seven simulated workers, and shows what each brick did. It writes to no chain and sends no notification.',
      inputSchema: z.strictObject({
        workflow: workflowInput,
        ...sources,
        faults: z.strictObject({ crash: count, lag: count, lie: count }).prefault({}).describe('How many workers misbehave.'),
      }),
      annotations,
    },
    ({ workflow, faults, ...given }) =>
      toolResult(
        async () => {
          const graph = await completeWorkflow(workflow, installation)
          const refusal = await refuseMisspeltSettings(graph)
          if (refusal) return { status: 'invalid', ...refusal }
          const {
            recording: _,
            state: _state,
            workers,
            steps,
            agreed,
            ...result
          } = await dryRun(graph, { ...(await optionsOf(graph, given)), faults })
          const shown = Object.entries(steps).map(([id, { inputs: _inputs, outputs, ...step }]) => [
            id,
            { ...step, outputs: shortenValues(outputs) },
          ])
          return {
            ...result,
            ...noteOn(given),
            agreed: shortenValues(agreed),
            steps: Object.fromEntries(shown),
            workers: workers.map(({ status }) => status),
          }
        },
        ({ status }) => status === 'failed' || status === 'invalid',
      ),
  )

  server.registerTool(
    'stress',
    {
      description:
        'Corrupts the responses of one run in many ways, and reports which wrong values would reach the chain, each with a guard. “events” says whether a real crash, rally or depeg would be written. Report its “summary”: “safe” does not cover what an incomplete test left out.',
      inputSchema: z.strictObject({ workflow: workflowInput, ...sources }),
      annotations,
    },
    ({ workflow, ...given }) =>
      toolResult(
        async () => {
          const graph = await completeWorkflow(workflow, installation)
          const refusal = await refuseMisspeltSettings(graph)
          if (refusal) return { verdict: 'inconclusive', ...refusal }
          return { ...(await stress(graph, await optionsOf(graph, given))), ...noteOn(given) }
        },
        ({ verdict }) => verdict === 'inconclusive',
      ),
  )
}

type Sources = z.output<z.ZodObject<typeof sources>>

const noteOn = ({ data, replies }: Sources) =>
  data === 'live' && Object.keys(replies).length === 0
    ? {}
    : { note: 'This run used simulated or given responses. Its values are not real data.' }

/** An assistant can be steered by the text that it reads, so it must not be able to send this machine’s secrets to a host of its choice. */
async function optionsOf(graph: Graph, { data, replies, trigger }: Sources): Promise<RunOptions> {
  const secrets = data === 'live' ? (await compileGraph(graph)).compiled?.permissions.secrets : undefined
  if (secrets)
    throw new RangeError(
      `A live run through MCP cannot use secrets, and this workflow uses ${secrets.join(', ')}. Pass “replies” with data “offline”, or save it and run it in the editor.`,
    )
  return {
    replies,
    live: data === 'live',
    sample: data === 'sample',
    ...(trigger === undefined ? {} : { trigger: z.json().parse(trigger) }),
  }
}
