// The part of Temporal’s SDK that the dispatcher uses. The SDK is optional, so its own types cannot be imported;
// packaging/temporal/sdk-types.test.ts checks that it satisfies these.

export interface ConnectionOptions {
  address: string
  apiKey?: string
  tls: false | { serverNameOverride?: string; serverRootCACertificate?: Uint8Array; clientCertPair?: { crt: Uint8Array; key: Uint8Array } }
}

export interface Connection {
  workflowService: {
    describeNamespace(request: { namespace: string }): Promise<{
      namespaceInfo?: { id?: string | null; capabilities?: { standaloneActivities?: boolean | null } | null } | null
    }>
  }
  withDeadline<Result>(deadline: number, call: () => Promise<Result>): Promise<Result>
  close(): Promise<void>
}

/** Decides when a worker polls: it reserves a slot before each poll, and marks it as used if the poll returns a task. */
export interface SlotSupplier {
  type: 'custom'
  reserveSlot(context: unknown, signal: AbortSignal): Promise<object>
  tryReserveSlot(): null
  markSlotUsed(): void
  releaseSlot(context: { slotInfo?: unknown }): void
}

export interface FixedSlots {
  type: 'fixed-size'
  numSlots: number
}

export interface WorkerOptions<Connected> {
  connection: Connected
  namespace: string
  taskQueue: string
  activities: object
  maxConcurrentActivityTaskPolls: number
  maxHeartbeatThrottleInterval: number
  shutdownGraceTime: number
  tuner: {
    activityTaskSlotSupplier: SlotSupplier
    workflowTaskSlotSupplier: FixedSlots
    localActivityTaskSlotSupplier: FixedSlots
    nexusTaskSlotSupplier: FixedSlots
  }
}

export interface Worker {
  run(): Promise<void>
  shutdown(): void
  getState(): string
}

export interface ActivityOptions {
  id: string
  taskQueue: string
  args: string[]
  idConflictPolicy: 'USE_EXISTING'
  heartbeatTimeout: number
  startToCloseTimeout: number
  retry: { initialInterval: number; maximumInterval: number }
  priority: { priorityKey: number; fairnessKey: string; fairnessWeight: number }
}

export interface Client {
  activity: { start(activity: string, options: ActivityOptions): Promise<unknown> }
}

export interface RuntimeOptions<Logger> {
  logger: Logger
  shutdownSignals: []
  telemetryOptions: { logging: { filter: { core: 'ERROR'; other: 'ERROR' }; forward: Record<string, never> } }
}

/** The exports of `@temporalio/worker`, `@temporalio/client` and `@temporalio/activity`. The parameters are the SDK’s own classes. */
export interface Sdk<Connected extends Connection = Connection, Logger = unknown> {
  worker: {
    DefaultLogger: new (level: 'ERROR', write: (entry: { message: string }) => void) => Logger
    Runtime: { install: (options: RuntimeOptions<Logger>) => unknown }
    NativeConnection: { connect: (options: ConnectionOptions) => Promise<Connected> }
    Worker: { create: (options: WorkerOptions<Connected>) => Promise<Worker> }
  }
  client: { Client: new (options: { connection: Connected; namespace: string }) => Client }
  activity: { Context: { current: () => { heartbeat(): void } } }
}
