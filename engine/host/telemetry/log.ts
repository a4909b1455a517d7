import { printable } from './printable'
import { traceIdOf } from './trace-ids'

const LEVELS = ['debug', 'info', 'notice', 'warn', 'error'] as const
/** `info` is for routine events, such as the end of each run. `notice` is for what a user at a terminal wants to see. */
export type Level = (typeof LEVELS)[number]

/** The structured fields of a log line. Never add a run’s value, a header or a query, which may contain a credential. */
export interface LogFields {
  run?: string | undefined
  deployment?: string | undefined
  [name: string]: string | number | undefined
}

/** Routine lines are batched, because each write wakes the process that reads them. */
export const BATCH_MS = 250
let batch: string[] = []
let isFlushedAtExit = false

function flush(): void {
  if (batch.length > 0) console.log(batch.join('\n'))
  batch = []
}

function addToBatch(line: string): void {
  if (batch.push(line) === 1) setTimeout(flush, BATCH_MS).unref()
  if (!isFlushedAtExit) process.once('exit', flush)
  isFlushedAtExit = true
}

let copyLine: ((line: string) => void) | undefined

/** Sets or removes the function that gets a copy of each line. */
export function copyLogTo(listener: typeof copyLine): void {
  copyLine = listener
}

/** Whether the log format is JSON. */
export const logsJson = (): boolean => process.env.PHAT_LOG_FORMAT === 'json'

/** Writes one log line: as JSON on stdout, or as plain text, in which case warnings and errors go to stderr. */
export function log(level: Level, message: string, fields: LogFields = {}): void {
  const isJson = logsJson()
  const configuredLevel = process.env.PHAT_LOG_LEVEL
  const minLevel = LEVELS.find((known) => known === configuredLevel) ?? (isJson ? 'info' : 'notice')
  if (LEVELS.indexOf(level) < LEVELS.indexOf(minLevel)) return
  const trace = fields.trace_id ?? (fields.run && traceIdOf(fields.run))
  const line = printable(
    isJson
      ? JSON.stringify({ time: new Date().toISOString(), level, message, ...fields, trace_id: trace })
      : [message, fields.stack].filter(Boolean).join('\n'),
  )
  copyLine?.(line)
  if (level === 'debug' || level === 'info') {
    addToBatch(line)
    return
  }
  flush()
  if (isJson || level === 'notice') console.log(line)
  else console.error(line)
}

/** Logs an error that has been handled. */
export const warn = (message: string, fields?: LogFields): void => log('warn', message, fields)

/** Warns about invalid log settings, which are then ignored. */
export function checkLogSettings(): void {
  const { PHAT_LOG_FORMAT: format, PHAT_LOG_LEVEL: level } = process.env
  if (format && format !== 'json' && format !== 'text') warn(`PHAT_LOG_FORMAT is “${format}”, and is ignored. Set it to text or json.`)
  if (level && !LEVELS.some((known) => known === level))
    warn(`PHAT_LOG_LEVEL is “${level}”, and is ignored. Set it to one of ${LEVELS.join(', ')}.`)
}
