import { randomUUID } from 'node:crypto'
import type { IncomingHttpHeaders } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  type Attributes,
  defaultTextMapGetter,
  ROOT_CONTEXT,
  type Span,
  SpanKind,
  type SpanOptions,
  SpanStatusCode,
  trace,
} from '@opentelemetry/api'
import { ExportResultCode, W3CTraceContextPropagator } from '@opentelemetry/core'
import { defaultResource, detectResources, envDetector, resourceFromAttributes } from '@opentelemetry/resources'
import { BasicTracerProvider, BatchSpanProcessor, RandomIdGenerator, type SpanExporter } from '@opentelemetry/sdk-trace-base'
import packageJson from '../../../package.json'
import { log, warn } from './log'

const exporters = {
  'http/protobuf': () => import('./otlp/protobuf'),
  'http/json': () => import('./otlp/json'),
  grpc: () => import('./otlp/grpc'),
}
export type Protocol = keyof typeof exporters

/** A finished span, with its child spans in `inner`. Times are Unix ms. */
export interface FinishedSpan {
  name: string
  fromMs: number
  toMs: number
  attributes?: Attributes
  inner?: FinishedSpan[]
}

/** Sends spans to a collector. */
export interface Tracing {
  /** Starts a trace with predetermined ids. */
  root(name: string, ids: { traceId: string; spanId: string | undefined }, options: SpanOptions): Span
  /** Begins the span of a request, in its caller’s trace. */
  request(name: string, headers: IncomingHttpHeaders): Span
  add(parent: Span, spans: readonly FinishedSpan[]): void
  fail(span: Span, type: string): void
  /** Sends the buffered spans now, and waits only briefly for an unreachable collector. */
  flush(): Promise<void>
  /** Flushes the remaining spans, and waits only briefly for an unreachable collector. */
  close(): Promise<void>
}

const SHUTDOWN_TIMEOUT_MS = 2_000

/**
 * Starts OpenTelemetry tracing. Nothing is registered globally, because Next.js would then add its own spans, which contain full URLs and
 * error messages.
 */
export async function startOtel(part: string, protocol: Protocol): Promise<Tracing> {
  const { OTLPTraceExporter } = await exporters[protocol]()
  const random = new RandomIdGenerator()
  let presetIds: Parameters<Tracing['root']>[1] | undefined
  const resourceAttributes = {
    'service.name': 'phat-bricks',
    'service.version': packageJson.version,
    'service.instance.id': randomUUID(),
    'phat.part': part,
  }
  const provider = new BasicTracerProvider({
    resource: defaultResource()
      .merge(resourceFromAttributes(resourceAttributes))
      .merge(detectResources({ detectors: [envDetector] })),
    idGenerator: {
      generateTraceId: () => presetIds?.traceId ?? random.generateTraceId(),
      generateSpanId: () => presetIds?.spanId ?? random.generateSpanId(),
    },
    spanProcessors: [new BatchSpanProcessor(withFailureLog(new OTLPTraceExporter()))],
  })
  const tracer = provider.getTracer('phat-bricks', packageJson.version)
  const propagator = new W3CTraceContextPropagator()
  const add: Tracing['add'] = (parent, spans) => {
    for (const { name, fromMs, toMs, attributes = {}, inner = [] } of spans) {
      const span = tracer.startSpan(name, { startTime: new Date(fromMs), attributes }, trace.setSpan(ROOT_CONTEXT, parent))
      add(span, inner)
      span.end(new Date(toMs))
    }
  }
  return {
    root(name, ids, options) {
      presetIds = ids
      const span = tracer.startSpan(name, options, ROOT_CONTEXT)
      presetIds = undefined
      return span
    },
    request: (name, headers) =>
      tracer.startSpan(name, { kind: SpanKind.SERVER }, propagator.extract(ROOT_CONTEXT, headers, defaultTextMapGetter)),
    add,
    fail: (span, type) => void span.setAttribute('error.type', type).setStatus({ code: SpanStatusCode.ERROR }),
    flush: () => awaitExport(provider.forceFlush()),
    close: () => awaitExport(provider.shutdown()),
  }
}

/** Waits briefly for an export. A failed one has already logged its error. */
const awaitExport = (sending: Promise<void>) =>
  Promise.race([sending.catch(() => {}), sleep(SHUTDOWN_TIMEOUT_MS, undefined, { ref: false })])

/** Wraps an exporter to log once when exports start failing, and once when they recover. */
function withFailureLog(exporter: SpanExporter): SpanExporter {
  let didLastExportSucceed = true
  return {
    shutdown: () => exporter.shutdown(),
    export: (spans, done) =>
      exporter.export(spans, (result) => {
        const didSucceed = result.code === ExportResultCode.SUCCESS
        if (didSucceed && !didLastExportSucceed) log('notice', 'The collector accepts traces again.')
        if (!didSucceed && didLastExportSucceed)
          warn(
            `The collector does not accept traces (${result.error?.message || 'no response'}). They are dropped, and everything else keeps running. Check OTEL_EXPORTER_OTLP_ENDPOINT, _PROTOCOL and _HEADERS.`,
          )
        didLastExportSucceed = didSucceed
        done(result)
      }),
  }
}
