import { streamed } from '../operations'
import { outsideBatchSchema } from '../outside'
import { budgetRoutes } from './budget-routes'
import { chainRoutes } from './chain-routes'
import { chainSettingsRoutes } from './chain-settings-routes'
import { compileRoutes } from './compile-routes'
import { customBrickRoutes } from './custom-brick-routes'
import { deploymentRoutes } from './deployment-routes'
import { drawingRoutes } from './drawing-routes'
import { historyRoutes } from './history-routes'
import { modelRoutes } from './model-routes'
import { nodeRoutes } from './node-routes'
import { noticeRoutes } from './notice-routes'
import { operatorRoutes } from './operator-routes'
import { placeRoutes } from './place-routes'
import { publishingRoutes } from './publishing-routes'
import { rehearsalRoutes } from './rehearsal-routes'
import { runRoutes } from './run-routes'
import { sampleRoutes } from './sample-routes'
import { secretRoutes } from './secret-routes'
import { statusRoutes, statusStreams } from './status-routes'
import { substrateRoutes } from './substrate-routes'
import { teamRoutes } from './team-routes'
import { workerFaultRoutes } from './worker-fault-routes'
import { workflowRoutes } from './workflow-routes'

/** Every operation of the API that answers with one JSON object; what answers bit by bit stands in {@link streams}. */
export const routes = {
  ...workflowRoutes,
  ...customBrickRoutes,
  ...compileRoutes,
  ...deploymentRoutes,
  ...rehearsalRoutes,
  ...runRoutes,
  ...drawingRoutes,
  ...historyRoutes,
  ...secretRoutes,
  ...noticeRoutes,
  ...publishingRoutes,
  ...statusRoutes,
  ...modelRoutes,
  ...teamRoutes,
  ...placeRoutes,
  ...chainRoutes,
  ...sampleRoutes,
  ...budgetRoutes,
  ...operatorRoutes,
  ...nodeRoutes,
  ...workerFaultRoutes,
  ...chainSettingsRoutes,
  ...substrateRoutes,
} as const

/** Operations that answer with something other than one JSON object. */
export const streams = {
  dryRunRequests: {
    ...streamed.dryRunRequests,
    tag: 'Compile',
    summary:
      'Proxies the requests of a dry run that runs elsewhere, such as in the browser. Each line of the response is a JSON object: first `{nowMs}`, then `{id, reply}` or `{id, fault}` as each request ends.',
    body: outsideBatchSchema,
  },
  runEvents: {
    ...streamed.runEvents,
    tag: 'Runs',
    summary: 'Streams a run’s events as Server-Sent Events. The id of each is its seq; `Last-Event-ID` or `?after=` resumes the stream.',
  },
  runEvidence: {
    ...streamed.runEvidence,
    tag: 'Runs',
    summary:
      'Downloads a run’s evidence, phat.evidence/4 if it writes to a Substrate chain, /3 on the second generation of contracts, else /2, or /1 for runs of older epochs: replay needs nothing else.',
  },
  offenceProof: {
    ...streamed.offenceProof,
    tag: 'Installation',
    summary:
      'Downloads the proof of what a worker did wrong in a run, phat.offence/1. `?level=4` returns two conflicting reports that it signed; the default is its wrong observation.',
  },
  ...statusStreams,
} as const
