import * as z from 'zod'
import {
  type ConfigIssue,
  compareDecimals,
  compilePath,
  defineBrick,
  deploymentJitterMs,
  Fault,
  formatDuration,
  hostOf,
  nextOnGrid,
  parseLossless,
  readDecimal,
  requestWithRetries,
} from '../kit'
import { parseUrl } from '../kit/standards/url/url'
import { MARKET_IDS, type PriceMoveConfig, priceMoveConfig } from './config'
import { evaluatePoll } from './judge'
import { checkPrice, watchedSourceOf } from './markets'
import { migrate } from './migrate'

const triggerInput = z.object({ wokenAtMs: z.int() })

const timeoutMs = 4000
const maxBytes = 65_536

const MARKET = { source: MARKET_IDS }
const CUSTOM_URL = { source: ['url'] }

export default defineBrick({
  id: 'price-move',
  version: 3,
  migrate,
  kind: 'trigger',
  title: 'Price move',
  summary: 'Polls a price, and starts a run when it moves by a set percentage.',
  keywords: ['deviation', 'volatility', 'depeg', 'price alert', 'watch'],
  icon: 'bell',
  needs: [],
  config: priceMoveConfig,
  settingConditions: { pair: MARKET, demo: MARKET, url: CUSTOM_URL, path: CUSTOM_URL, rearmPercent: { rearm: ['return'] } },
  inputs: {},
  outputs: { run: 'signal', woken: 'time' },
  check: ({ config }) => checkSettings(config),
  permissions: (config) => (watchedSourceOf(config).url === '' ? {} : { hosts: [hostOf(watchedSourceOf(config).url)] }),
  limits: () => ({ requests: 1, bytes: maxBytes, timeMs: timeoutMs }),
  data: { origins: () => ({ woken: 'clock' }) },
  summaryPhrase: ({ source, pair, percent }) => `when ${source === 'url' ? 'a price' : pair} moves by ${percent}\u00a0%`,
  editor: {
    autoWireHints: { aside: ['woken'] },
    subtitle: ({ source, pair }) => (source === 'url' ? 'Watches a URL' : `Watches ${pair}`),
    rows: (config) => [
      { label: 'Source', value: watchedSourceOf(config).title },
      { label: 'Threshold', value: `${config.percent}\u00a0%` },
      { label: 'Poll interval', value: formatDuration(config.everyMs) },
    ],
  },
  codes: {
    rearm_too_high: {
      title: 'The reset distance is too large',
      cause: '“Reset within” is not below “Deviation threshold”, so the trigger would reset while the price is still past the threshold.',
      remedy: 'Set “Reset within” below “Deviation threshold”.',
    },
    no_url: {
      title: 'The URL is missing',
      cause: 'The source of a Price move trigger is set to url, but no URL is entered.',
      remedy: 'Enter the URL, or choose a market.',
    },
    always_moves: {
      title: 'The deviation threshold is zero',
      cause: 'With a threshold of 0\u00a0%, every poll would trigger a run.',
      remedy: 'Set “Deviation threshold” above 0, or use an Interval trigger.',
    },
  },
  trigger: {
    witness: 'derived',
    // Deployments poll at offsets of up to one interval, since the exact time does not matter.
    next: ({ everyMs }, afterMs, deployment) =>
      nextOnGrid({ everyMs, anchorMs: 0, offsetMs: deploymentJitterMs(deployment, everyMs) }, afterMs),
    input: (dueMs) => ({ wokenAtMs: dueMs }),
    freshMs: 600_000,
    backtest: {
      type: ({ source, pair }) => (source === 'url' ? 'decimal' : `price(${pair})`),
      check({ config, amount, state, nowMs }) {
        const pollResult = evaluatePoll(checkPrice(config, amount), state, nowMs, config)
        return { state: { ...pollResult.state }, ...(pollResult.wake && { input: { wokenAtMs: nowMs } }) }
      },
    },
    wake: {
      async check({ config, host, state, nowMs }) {
        const { url, title, isListed, priceIn } = watchedSourceOf(config)
        if (!isListed) throw new Fault('source_error', `${title} does not list ${config.pair}.`, { remedy: 'Choose another market.' })
        const request = { method: 'GET' as const, url, headers: { accept: 'application/json' }, timeoutMs, maxBytes }
        // There are no retries, because the next poll serves as one.
        const reply = await requestWithRetries(host.http, request, { retries: 0, backoffMs: 0 })
        const pollResult = evaluatePoll(priceIn(parseLossless(reply.body)), state, nowMs, config)
        return { ...pollResult, state: { ...pollResult.state }, reason: `${title}: ${pollResult.reason}.` }
      },
    },
  },
  execute({ trigger }) {
    const parsed = triggerInput.safeParse(trigger)
    if (!parsed.success)
      throw new Fault('bad_trigger', 'The run carries no time at which it was woken.', {
        remedy: 'Let the trigger start the run, or choose Run now.',
      })
    return { run: true, woken: parsed.data.wokenAtMs }
  },
})

function checkSettings(config: PriceMoveConfig): ConfigIssue[] {
  const issues: ConfigIssue[] = []
  const { isListed, title } = watchedSourceOf(config)
  if (!isListed)
    issues.push({
      code: 'pair_not_listed',
      severity: 'warning',
      path: 'pair',
      message: `${title} does not list ${config.pair}, so polling will never find a price. Choose another market.`,
    })
  if (config.source === 'url') {
    if (config.url === '') issues.push({ code: 'no_url', path: 'url', message: 'Enter the URL to poll, or choose a market.' })
    else {
      const { username, password } = parseUrl(config.url)
      if (username !== '' || password !== '')
        issues.push({
          code: 'credentials_in_url',
          path: 'url',
          message: 'The URL contains a user name or password, which anyone could read in the bundle. Remove them.',
        })
    }
    try {
      compilePath(config.path)
    } catch (error) {
      const { code, message } = Fault.from(error)
      issues.push({ code, path: 'path', message })
    }
  }
  if (readDecimal(config.percent).coefficient === 0n)
    issues.push({
      code: 'always_moves',
      path: 'percent',
      message: 'With a threshold of 0\u00a0%, every poll would trigger a run.',
      fix: { title: 'Use 1\u00a0%', path: 'percent', value: '1' },
    })
  if (config.rearm === 'return' && compareDecimals(readDecimal(config.rearmPercent), readDecimal(config.percent)) >= 0)
    issues.push({
      code: 'rearm_too_high',
      path: 'rearmPercent',
      message: `“Reset within” (${config.rearmPercent}\u00a0%) must be less than “Deviation threshold” (${config.percent}\u00a0%).`,
    })
  return issues
}
