/** The door to logs and traces. It loads nothing of the engine, so the web server can take it before any page. */
export { log } from './log'
export { shareAnswer } from './share-answer'
export { spanIdOf, traceIdOf } from './trace-ids'
export { openTracing, type Tracing } from './tracing'
