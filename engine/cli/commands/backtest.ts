import { parseArgs } from 'node:util'
import { backtest } from '../../analysis/backtest/backtest'
import { monthlyCosts, totalUsd } from '../../analysis/backtest/cost'
import type { Grid } from '../../analysis/backtest/grid'
import { warningNotesOf } from '../../analysis/backtest/notes'
import { backtestSubjectOf, historyNeedOf } from '../../analysis/backtest/subject'
import { PRICE_HELP, PRICE_OPTIONS, readPriceOptions, readPrices } from '../backtest-prices'
import { type Command, EXIT, onlyFile, UsageError } from '../command'
import { compileGraph } from '../compile-graph'
import { loadWorkflow } from '../deploying/load-workflow'
import { HISTORY_HELP, HISTORY_OPTIONS, readHistory } from '../read-history'
import { printBacktest } from '../terminal/print-backtest'
import { formatDiagnostic } from './compile'

const list = { type: 'string', multiple: true } as const
const OPTIONS = { ...HISTORY_OPTIONS, ...PRICE_OPTIONS, deviation: list, heartbeat: list, json: { type: 'boolean' } } as const

/** `phat backtest`: replays a history through a workflow, for a grid of deviation thresholds and heartbeats. */
export const command: Command = {
  help: `phat backtest FILE --history SOURCE [--days N] [options]

Replays a history through the workflow in FILE. For a feed, it compares deviation thresholds and heartbeats. It prints how often each setting writes, what it costs, and how far the feed gets from the market. For an alert, it prints when it would have fired. Nothing is written or sent.
The workflow’s own setting is always included. The cost is given only in gas, unless you pass prices or the URL of an installation.

  --deviation LIST     thresholds in percent, such as 0.1,0.5,1 (default: 10 around the workflow’s own)
  --heartbeat LIST     heartbeats, such as 90s,15m,1h,1d (default: 5 around the workflow’s own)
${PRICE_HELP}
  --json               print {kind, history, points: [{setting, count, accuracy, costs, …}], events, diagnostics, notes, …}
${HISTORY_HELP}

Exit 0: done. 1: the workflow does not compile. 3: the workflow or the history cannot be backtested.`,
  async run(args) {
    const { values, positionals } = parseArgs({ args, allowPositionals: true, options: OPTIONS })
    const grid = readGrid(values)
    const priceOptions = readPriceOptions(values)
    const parsed = await loadWorkflow(onlyFile(positionals, 'workflow file'))
    const result = parsed.ok ? await compileGraph(parsed.graph) : undefined
    if (!parsed.ok || !result?.compiled) {
      const diagnostics = parsed.ok ? (result?.diagnostics ?? []) : parsed.diagnostics
      if (values.json) console.log(JSON.stringify({ ok: false, diagnostics }))
      else for (const diagnostic of diagnostics) console.error(formatDiagnostic(diagnostic))
      return EXIT.different
    }
    const { graph } = parsed
    const { catalogue } = result
    const subject = backtestSubjectOf(graph, catalogue)
    if ((grid.percents || grid.heartbeatsMs) && !(subject.gate && subject.output.kind === 'settle'))
      throw new UsageError('--deviation and --heartbeat need a workflow that writes behind a Deviation brick.')
    const { pair, step } = historyNeedOf(subject)
    const history = await readHistory(values, { pair, ...step })
    const { prices, warning } = await readPrices(graph, subject, priceOptions)
    const { market, points, notes, ...tested } = await backtest({ graph, catalogue, history, grid })
    const priced = points.map(({ chart, ...point }) => {
      const costs = monthlyCosts(point, prices)
      return { ...point, costs, usdPerMonth: totalUsd(costs) }
    })
    const fileWarnings = parsed.warnings ?? []
    const report = {
      ...tested,
      points: priced,
      prices,
      diagnostics: [...fileWarnings, ...tested.diagnostics],
      notes: [...warningNotesOf(fileWarnings), ...notes, ...(warning ? [warning] : [])],
    }
    if (values.json) console.log(JSON.stringify({ ok: true, ...report }))
    else printBacktest(report)
    return EXIT.ok
  },
}

const UNITS_MS = new Map(Object.entries({ s: 1_000, m: 60_000, min: 60_000, h: 3_600_000, d: 86_400_000 }))

function readGrid({ deviation, heartbeat }: { deviation?: string[] | undefined; heartbeat?: string[] | undefined }): Grid {
  const itemsOf = (options: string[] | undefined) => options?.flatMap((option) => option.split(',').map((item) => item.trim()))
  return {
    percents: itemsOf(deviation)?.map((item) => {
      // “0,5” with a decimal comma would silently become the thresholds 0 and 5.
      if (deviation?.some((option) => /^0,\d+%?$/.test(option)))
        throw new UsageError('--deviation takes a decimal point, such as 0.5. For the thresholds 0 and 5, repeat the option.')
      const [, percent] = /^(\d+(?:\.\d+)?|\.\d+)\s*%?$/.exec(item) ?? []
      if (percent === undefined) throw new UsageError(`--deviation takes percentages such as 0.1,0.5,1, not “${item}”.`)
      return percent
    }),
    heartbeatsMs: itemsOf(heartbeat)?.map((item) => {
      const [, count, unit = ''] = /^(\d+(?:\.\d+)?)\s*([a-z]+)$/.exec(item) ?? []
      const unitMs = UNITS_MS.get(unit)
      if (unitMs === undefined) throw new UsageError(`--heartbeat takes durations such as 90s,15m,1h,1d, not “${item}”.`)
      return Math.round(Number(count) * unitMs)
    }),
  }
}
