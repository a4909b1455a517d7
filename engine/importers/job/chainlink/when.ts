import { MARKET_RECIPE } from '../../../workflow/source/recipe/feed-recipe'
import { textOf } from '../data'
import type { Ledger } from '../ledger'
import { type Deviation, durationOf, durationQuestion, INTERVAL_QUESTION, YEAR_MS } from '../plan/feed'
import type { Start } from '../plan/graph-builder'
import { reportUnconverted, type Settings } from '../plan/parts'
import { badJob } from '../refuse'
import { directRequestTrigger, randomRequestTrigger } from './request-trigger'

/** When a job runs, and when it writes. */
export interface When {
  start: Start
  deviation?: Deviation
}

const PERCENT = /^(\d{1,6}(?:\.\d{1,18})?) ?%?$/

/** Whether the result of a job of this type is the answer of a feed. */
export const isFeed = (type: string): boolean => type === 'fluxmonitor' || type.startsWith('offchainreporting')

const every = (everyMs: number): Start => ({ brick: 'interval', config: { everyMs } })
const askInterval = (ledger: Ledger): Start => every(durationOf(ledger.ask(INTERVAL_QUESTION) ?? '') ?? MARKET_RECIPE.everyMs)

function period(name: string, text: string): number {
  const ms = durationOf(text)
  if (!ms) throw badJob(`“${name}” is not a duration between one second and one year.`, 'Use a duration such as 30s, 5m or 1h30m.')
  return ms
}

function cronTrigger(ledger: Ledger, spec: Settings, name: string): Start {
  const given = textOf(spec.take(name)).trim()
  const [, timeZone = 'UTC', rest = ''] = /^(?:(?:CRON_)?TZ=(\S+)\s+)?(.*)$/s.exec(given) ?? []
  if (rest === '') return askInterval(ledger)
  const fields = rest.replaceAll('?', '*').split(/\s+/)

  if (fields[0] === '@every') return every(period(name, fields.slice(1).join('')))
  if (fields.length === 6 && fields[0] === '*')
    ledger.notConverted(`The seconds of ${name}`, '“*” ran the job 60 times in each matching minute. The workflow runs once.', given)
  if (fields.length === 6 && ['*', '0'].includes(fields[0] ?? '')) fields.shift()
  // In Chainlink, “5/10” runs from 5 to the end of the field, so the range is written out.
  const ends = [59, 59, 23, 31, 12, 6].slice(-fields.length)
  const expression = fields.map((field, at) => field.replace(/(?<=^|,)(\d+)\//g, `$1-${ends[at]}/`)).join(' ')
  return { brick: 'cron', config: { expression, timeZone } }
}

function fluxMonitorSchedule(ledger: Ledger, spec: Settings): When {
  const timer = (name: string) => {
    const given = textOf(spec.take(`${name}Period`))
    return textOf(spec.take(`${name}Disabled`)) === 'true' || /^(?:0s?)?$/.test(given) ? undefined : period(`${name}Period`, given)
  }
  const [poll, idle] = [timer('pollTimer'), timer('idleTimer')]
  if (!poll) {
    reportUnconverted(ledger, spec, /threshold$/, 'The job has no poll timer, so every run writes, as before.')
    if (textOf(spec.take('drumbeatEnabled')) !== 'true') return { start: idle ? every(idle) : askInterval(ledger) }
    if (idle)
      ledger.notConverted('idleTimerPeriod', 'A workflow can have only one trigger, so it uses the drumbeat.', spec.take('idleTimerPeriod'))
    return { start: cronTrigger(ledger, spec, 'drumbeatSchedule') }
  }
  reportUnconverted(ledger, spec, /^drumbeat/, 'A workflow can have only one trigger, so it uses the poll timer.')
  const absolute = spec.take('absoluteThreshold')
  if (Number(textOf(absolute)) !== 0)
    ledger.notConverted('absoluteThreshold', 'Deviation supports only a percentage threshold, so smaller moves may be written.', absolute)
  const percent = PERCENT.exec(textOf(spec.take('threshold') ?? 0))?.[1]
  if (!percent) throw badJob('“threshold” is not a percentage.', 'Use a number such as 0.5.')
  return { start: every(poll), deviation: { percent, heartbeatMs: idle ?? YEAR_MS } }
}

function ocrSchedule(ledger: Ledger): When {
  const start = askInterval(ledger)
  const move = ledger.ask({
    id: 'threshold',
    about: 'threshold',
    text: 'What is the deviation threshold? It was set in the contract, not in the job.',
    choices: ['0.5', '0.1', '1'].map((value) => ({ label: `${value} %`, value })),
    typed: { placeholder: '0.25' },
    check: (answer) => (PERCENT.test(answer) ? undefined : 'Enter a percentage, such as 0.25.'),
  })
  const heartbeat = ledger.ask(
    durationQuestion('heartbeat', 'What is the heartbeat? The workflow writes this often even if the value has not moved.', 'heartbeat', [
      '1 h',
      '24 h',
    ]),
  )
  const { percent, heartbeatMs } = MARKET_RECIPE.deviation
  return {
    start,
    deviation: { percent: PERCENT.exec(move ?? '')?.[1] ?? percent, heartbeatMs: durationOf(heartbeat ?? '') ?? heartbeatMs },
  }
}

function webhook(ledger: Ledger, spec: Settings): When {
  reportUnconverted(ledger, spec, /^externalinitiators$/, 'Anyone who can sign a request for the Webhook brick can trigger a run.')
  const answer = ledger.ask({
    id: 'webhook',
    about: 'source',
    text: 'How should callers authenticate? Every worker verifies a public key, but only this installation verifies a shared secret.',
    choices: [{ label: 'With a shared secret', value: 'secret' }],
    typed: { placeholder: 'An Ed25519 public key, 0x…' },
    check: (key) => (/^(?:0x)?[\da-f]{64}$/i.test(key) ? undefined : 'Enter the public key as 64 hex digits.'),
  })
  return {
    start: {
      brick: 'webhook',
      config: answer && answer !== 'secret' ? { auth: 'ed25519', publicKey: answer } : { auth: 'hmac', trustGateway: true },
    },
  }
}

/** Reads when a job runs, for each type of job that has a counterpart. @throws {Fault} `bad_job`. */
export const WHEN: Readonly<Record<string, (ledger: Ledger, spec: Settings) => When>> = {
  cron: (ledger, spec) => ({ start: cronTrigger(ledger, spec, 'schedule') }),
  fluxmonitor: fluxMonitorSchedule,
  offchainreporting: ocrSchedule,
  offchainreporting2: ocrSchedule,
  webhook,
  directrequest: (ledger, spec) => ({ start: directRequestTrigger(ledger, spec) }),
  vrf: (ledger, spec) => ({ start: randomRequestTrigger(ledger, spec) }),
  keeper: (ledger) => ({ start: askInterval(ledger) }),
}
