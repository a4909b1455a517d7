import { GUARD_BRICKS } from '../../analysis/stress/guards/candidate'
import { stressTest } from '../../analysis/stress/stress-test'
import { loadCatalogue } from '../../host/start/load-catalogue'
import { compile } from '../../workflow/compile/compile'
import { bricksNeeded } from '../../workflow/compile/typed-inputs'
import type { WorkflowSource } from '../graph'
import type { RunOptions } from '../options'
import { readWorkflow } from '../read-workflow'
import type { StressResult } from '../results'
import { withoutFixes } from './compile'
import { givenOf, withSources } from './sources'

/** Implements `stress`. */
export async function stressWorkflow(source: WorkflowSource, options: RunOptions): Promise<StressResult> {
  const parsed = readWorkflow(source)
  if (!parsed.ok) {
    const untested = {
      tried: 0,
      same: 0,
      refused: 0,
      reached: [],
      incomplete: false,
      oneSource: false,
      decidingSources: [],
      events: [],
      notes: [],
    }
    const reason = 'The workflow does not compile.'
    return { verdict: 'inconclusive', summary: `No result. ${reason}`, reason, ...untested, diagnostics: withoutFixes(parsed.diagnostics) }
  }
  const { graph } = parsed
  const catalogue = await loadCatalogue([...bricksNeeded(graph).map(({ brick }) => brick), ...GUARD_BRICKS])
  const built = { ...compile(graph, catalogue), catalogue }
  const given = givenOf(built.compiled, options)
  const result = await withSources(built, options, ({ clock, httpOf }) =>
    stressTest({ graph, catalogue, given, http: httpOf(), nowMs: clock.nowMs() }),
  )
  const { limited, incomplete, reached, diagnostics = [], ...rest } = result
  return {
    ...rest,
    reached: reached.map(({ guard, ...finding }) => ({ ...finding, ...(guard && { guard: guard.fix.title }) })),
    incomplete: incomplete || limited,
    diagnostics: withoutFixes(diagnostics),
  }
}
