/** Every engine stores a heartbeat this often. */
export const ENGINE_HEARTBEAT_MS = 10_000
/** A longer time without any engine’s heartbeat is an outage. A quick restart is not one. */
export const MIN_ENGINE_OUTAGE_MS = 30_000

/** The fields of an engine outage in a deployment’s history of incidents. */
export const ENGINE_OUTAGE = { subject: '(engine)', code: 'engine_outage', cause: 'No engine was running, so no run started.' } as const
