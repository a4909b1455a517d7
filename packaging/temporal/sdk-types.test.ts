// Compiles only if the pinned SDK satisfies the interface that the dispatcher is written against: npx tsc -p packaging/temporal
import * as activity from '@temporalio/activity'
import * as client from '@temporalio/client'
import * as worker from '@temporalio/worker'
import type { Sdk } from '../../engine/adapters/temporal/sdk'

export const sdk: Sdk<worker.NativeConnection, worker.DefaultLogger> = { worker, client, activity }
