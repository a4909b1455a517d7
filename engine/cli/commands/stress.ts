import { parseArgs } from 'node:util'
import { withPastTriggerInput } from '../../analysis/dry-run/look-back'
import { withPinsOf } from '../../analysis/dry-run/overrides'
import { describeFinding, groupFindings, NO_GUARD_ADVICE } from '../../analysis/stress/describe'
import { GUARD_BRICKS } from '../../analysis/stress/guards/candidate'
import { describeDecidingSources, groupEvents, summarizeEvents } from '../../analysis/stress/moves/describe-events'
import type { StressResult } from '../../analysis/stress/result'
import { type StressInput, stressTest } from '../../analysis/stress/stress-test'
import { loadCatalogue } from '../../host/start/load-catalogue'
import { groupBy } from '../../protocol/agree/group-by'
import { replayExchanges } from '../../protocol/observe/exchanges'
import { withSecrets } from '../../protocol/observe/secrets'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { bricksNeeded } from '../../workflow/compile/typed-inputs'
import { type Command, EXIT, onlyFile } from '../command'
import { loadWorkflow } from '../deploying/load-workflow'
import { secretsFromEnv } from '../env-secrets'
import { oneLine } from '../terminal/safe-console'
import { formatDiagnostic } from './compile'
import { readPast, readRecording } from './dry-run'

/** `phat stress`: corrupts the replies of a dry run, and reports which corruptions reach the chain. */
export const command: Command = {
  help: `phat stress FILE [--http-replay FILE] [--past newest|HASH] [--no-pins] [--strict] [--json]

Runs the workflow in FILE once. It then repeats that run many times, each time with one source’s response corrupted. It also tries these cases while another source is down.
The corruptions are: field missing,
null, empty list, item dropped, zero, negative, × 1000, ÷ 1000, weeks old, error body with 200, HTML.
Tables, XML and paged responses get these too: stopped
series, fill value, decimal mark, wrong row width, total row, item on two pages, page skipped, count below total, truncated.
Each case has one of three outcomes: the result stays the same, the run is refused, or a wrong value reaches the chain. The first line of the output also says what was not tested.
It then tries true events, which should reach the chain: a crash, a rally, and a depeg with the sources apart, each also with one source lost. It names the brick that blocks, holds or delays one. True events do not change the exit code.
Only the first run uses the network. Nothing is written, and no message is sent.
--http-replay  take the first run’s responses from recorded exchanges, as in “phat dry-run”
--past         start a chain trigger with a real event instead of a sample, as in “phat dry-run”
--no-pins      ignore the trigger’s pinned outputs. Pinned outputs of other bricks are always ignored
--strict       also exit with 3 if the test is incomplete, for example because a source did not respond
--json         print {verdict, summary, incomplete, tried, same, refused, reached: [{source, corruption, value, …}], events: [{event, outcome, …}], …}
PHAT_SECRET_NAME in the environment is the value of {secret:NAME}.
Exit 0: nothing reaches the chain. 1: a case reaches the chain, or the workflow does not compile. 3: the test has no result. Either the first run failed, wrote nothing or read no field, or the date in a response cannot be read.`,
  async run(args) {
    const { values, positionals } = parseArgs({
      args,
      allowPositionals: true,
      options: {
        'http-replay': { type: 'string' },
        past: { type: 'string' },
        'no-pins': { type: 'boolean' },
        strict: { type: 'boolean' },
        json: { type: 'boolean' },
      },
    })
    const past = readPast(values.past)
    const parsed = await loadWorkflow(onlyFile(positionals, 'workflow file'))
    if (!parsed.ok) {
      if (values.json) console.log(JSON.stringify({ ok: false, diagnostics: parsed.diagnostics }))
      else for (const diagnostic of parsed.diagnostics) console.error(formatDiagnostic(diagnostic))
      return EXIT.different
    }
    const { graph } = parsed
    const recording = values['http-replay'] === undefined ? undefined : await readRecording(values['http-replay'])
    const catalogue = await loadCatalogue([...bricksNeeded(graph).map(({ brick }) => brick), ...GUARD_BRICKS])
    const { compiled } = compile(graph, catalogue)
    const test = async (http: StressInput['http']) => {
      const pinned = values['no-pins'] ? {} : withPinsOf(graph)
      const given = past && compiled ? await withPastTriggerInput(pinned, { graph, catalogue, http, past }) : pinned
      return stressTest({ graph, catalogue, http, given, nowMs: recording?.nowMs ?? Date.now() })
    }
    const testLive = async () => {
      const { withNetworkAccess } = await import('../network-access')
      const secrets = compiled ? secretsFromEnv(makeBundle(compiled).content, catalogue) : []
      return withNetworkAccess({ nowMs: Date.now }, (http) => test(withSecrets(http, secrets, Date.now)))
    }
    const result = await (recording ? test(replayExchanges(recording.exchanges)) : testLive())
    if (values.json) console.log(JSON.stringify(result))
    else printResult(result)
    if (result.verdict === 'reached' || result.diagnostics) return EXIT.different
    return result.verdict === 'inconclusive' || (values.strict && result.incomplete) ? EXIT.refused : EXIT.ok
  },
}

/** The most findings that the text output lists for one guard. */
const MAX_LISTED = 12

function printResult(result: StressResult): void {
  const { tried, same, refused, reached, events, decidingSources, notes, diagnostics = [] } = result
  for (const diagnostic of diagnostics) console.error(formatDiagnostic(diagnostic))
  console.log(oneLine(result.summary))
  if (tried > 0) console.log(`same result ${same}, refused ${refused}, reaches the chain ${reached.length}`)
  for (const { guard, findings } of groupFindings(reached)) {
    console.log(`\n${guard ? `Guard: ${oneLine(guard.fix.title)}` : NO_GUARD_ADVICE}`)
    for (const [source, own] of groupBy(findings.slice(0, MAX_LISTED), (finding) => finding.source)) {
      console.log(`  ${oneLine(source)}`)
      for (const finding of own) console.log(`    ${finding.corruption.padEnd(19)}  ${oneLine(describeFinding(finding))}`)
    }
    if (findings.length > MAX_LISTED) console.log(`  and ${findings.length - MAX_LISTED} more, which --json lists`)
  }
  if (events.length > 0) console.log(`\nCrash, rally and depeg: ${summarizeEvents(events)}`)
  for (const { title, remedy, rows } of groupEvents(events)) {
    console.log(oneLine(`${title}. ${remedy}`))
    for (const { event, effect, reason } of rows) console.log(`  ${event}  ${oneLine(effect)}\n         ${oneLine(reason)}`)
  }
  const remarks = [...(decidingSources.length > 0 ? [describeDecidingSources(decidingSources)] : []), ...notes]
  if (remarks.length > 0) console.log(`\n${remarks.map(oneLine).join('\n')}`)
}
