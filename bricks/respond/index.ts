import * as z from 'zod'
import { type CallerAnswer, defineBrick, durationSetting, type PortValues } from '../kit'
import { bodyOf, bodyPreview, isJson } from '../kit/http/body'
import { withPlainNumbers } from '../kit/json/plain-numbers'
import { migrate } from './migrate'

const config = z.object({
  status: z.int().min(200).max(599).default(200).meta({ title: 'Status', widget: 'number' }),
  withinMs: durationSetting(1_000, 55_000).default(20_000).meta({
    title: 'Timeout',
    widget: 'duration',
    unit: 'ms',
    description: 'How long the caller waits. After that it receives the run ID, and the run continues.',
  }),
})

const WITHOUT_BODY = [204, 205, 304]

function answerOf({ status }: z.output<typeof config>, { body }: PortValues): CallerAnswer {
  const contentType = typeof body === 'string' && !isJson(body) ? 'text/plain; charset=utf-8' : 'application/json'
  return {
    status,
    contentType,
    body: body === undefined || WITHOUT_BODY.includes(status) ? '' : bodyOf(withPlainNumbers(body), contentType),
  }
}

export default defineBrick({
  id: 'respond',
  version: 2,
  migrate,
  kind: 'effect',
  title: 'Respond',
  summary: 'Sends the agreed result to the webhook’s caller as the HTTP response.',
  acceptsCorrections: true,
  keywords: ['reply', 'response', 'caller', 'endpoint', 'http response'],
  icon: 'arrow-left-right',
  needs: [],
  config,
  inputs: { body: { title: 'Body', accepts: ['any'], optional: true } },
  outputs: {},
  summaryPhrase: () => 'respond to the caller',
  editor: {
    requiredTrigger: () => ({ brick: 'webhook' }),
    subtitle: () => 'To the webhook’s caller',
    rows: ({ status }) => [{ label: 'Status', value: String(status), unlessDefault: 'status' }],
  },
  codes: {
    nobody_to_answer: {
      title: 'There is no caller to respond to',
      cause: 'Respond sends the HTTP response to a webhook’s caller, but this workflow does not have a Webhook trigger.',
      remedy: 'Use a Webhook trigger, or replace Respond with HTTP send or Notify.',
    },
  },
  execute({ config: settings, inputs, explain }) {
    const { status, body } = answerOf(settings, inputs)
    explain(`${status} to the caller, once it is agreed${body && `: ${bodyPreview(body)}`}`)
    return {}
  },
  effect: {
    perform: async ({ config: { status } }) => `The ${status} response is ready for the caller.`,
    results: (config) => [{ kind: 'action', verb: 'answer', object: `the webhook with status ${config.status}` }],
    describe({ config: settings, inputs }) {
      const { status, body } = answerOf(settings, inputs)
      return { action: `respond to the webhook’s caller with status ${status}`, content: body }
    },
    answer: { withinMs: ({ withinMs }) => withinMs, of: answerOf },
  },
})
