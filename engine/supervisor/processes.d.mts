/** Whether a process with this id runs. */
export function isAlive(pid: number): boolean

/** Signals processes with all they started, and blocks until they are gone: for an `exit` listener. */
export function endNow(signals: readonly (readonly [pid: number, signal: NodeJS.Signals])[]): void
