import type { Operation } from '../route'
import { budgetRoutes } from './budget-routes'
import { chainRoutes } from './chain-routes'
import { chainSettingsRoutes } from './chain-settings-routes'
import { checklistRoutes } from './checklist-routes'
import { compileRoutes, compileStreams } from './compile-routes'
import { customBrickRoutes } from './custom-brick-routes'
import { deploymentRoutes } from './deployment-routes'
import { drawingRoutes } from './drawing-routes'
import { historyRoutes } from './history-routes'
import { modelRoutes } from './model-routes'
import { nodeRoutes } from './node-routes'
import { noticeRoutes } from './notice-routes'
import { openItemRoutes } from './open-item-routes'
import { operatorRoutes } from './operator-routes'
import { paymentRoutes, paymentStreams } from './payment-routes'
import { placeRoutes } from './place-routes'
import { proposalRoutes } from './proposal-routes'
import { publishingRoutes } from './publishing-routes'
import { rehearsalRoutes } from './rehearsal-routes'
import { releaseRoutes } from './release-routes'
import { roundRoutes } from './round-routes'
import { runRoutes, runStreams } from './run-routes'
import { safeguardRoutes } from './safeguard-routes'
import { sampleRoutes } from './sample-routes'
import { secretRoutes } from './secret-routes'
import { statusRoutes, statusStreams } from './status-routes'
import { substrateRoutes } from './substrate-routes'
import { teamRoutes } from './team-routes'
import { workerFaultRoutes, workerFaultStreams } from './worker-fault-routes'
import { workflowRoutes } from './workflow-routes'

/** The operations that respond with one JSON object. The others are in {@link streams}. */
export const routes = {
  ...workflowRoutes,
  ...customBrickRoutes,
  ...compileRoutes,
  ...deploymentRoutes,
  ...releaseRoutes,
  ...proposalRoutes,
  ...openItemRoutes,
  ...paymentRoutes,
  ...roundRoutes,
  ...checklistRoutes,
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
  ...safeguardRoutes,
  ...nodeRoutes,
  ...workerFaultRoutes,
  ...chainSettingsRoutes,
  ...substrateRoutes,
} as const

/** The operations that respond with a stream or a file. */
export const streams = { ...compileStreams, ...runStreams, ...paymentStreams, ...workerFaultStreams, ...statusStreams } as const

export type OperationName = keyof typeof routes | keyof typeof streams

/** Every operation of the API, by its id. */
export const operations: Readonly<Record<OperationName, Operation>> = { ...routes, ...streams }
