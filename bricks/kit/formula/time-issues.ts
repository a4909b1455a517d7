import { type ConfigIssue, Fault } from '..'
import { type CompiledFormula, compileFormula, type FormulaInputs } from './compile'
import { applyConversions, missingUnitFault, OFFERED_UNITS, statedUnitOf, type TimeUnit } from './conversions'
import { childrenOf, nodesOf } from './literals'
import type { Conversion, Interpretation } from './measure'
import { TIME_FUNCTIONS } from './time-functions'
import { textOf } from './wrap-nodes'

/** With more numbers than this, only one unit for all of them is offered, not every combination. */
const MAX_COMBINED = 2

/** Compiles a formula. Returns undefined if it is invalid or lacks a unit. */
function compileIfValid(expression: string, inputs: FormulaInputs): CompiledFormula | undefined {
  try {
    const compiled = compileFormula(expression, inputs)
    return compiled.interpretations[0]?.conversions.length ? undefined : compiled
  } catch (error) {
    if (error instanceof Fault) return undefined
    throw error
  }
}

/**
 * Returns the cheapest interpretation, and the second one if the formula leaves the kind of its result open. That is so in `now - x`, where
 * `x` could be a duration or a time.
 */
function plausibleInterpretations([best, second]: readonly Interpretation[]): Interpretation[] {
  if (!best) return []
  const isOpen = best.measure === 'time' && second?.conversions.at(-1)?.from === 'duration'
  const differsInRolesOnly = second?.conversions.length === best.conversions.length + 1
  const hasInput = ({ node }: Conversion) => [...nodesOf(node)].some((each) => each.node.op === 'id')
  const isPlausible = second?.conversions.every((each) => each.from !== 'time' && (each.to !== 'time' || hasInput(each)))
  return second && isOpen && differsInRolesOnly && isPlausible ? [best, second] : [best]
}

/** Reports a missing unit in the formula at `path`, which has compiled. Each fix gives a formula that compiles. */
export function checkTimeUnits(path: string, expression: string, inputs: FormulaInputs): ConfigIssue[] {
  const { ast, interpretations } = compileFormula(expression, inputs)
  const missing = interpretations[0]?.conversions ?? []
  const reported = missing.find(({ from }) => from === 'time') ?? missing.find(({ node }) => !statedUnitOf(node, inputs)) ?? missing[0]
  if (!reported) return []
  const { code, message, remedy } = missingUnitFault(expression, inputs, reported)
  // A unit would hide the mistake in `now / 1000` or `hours(now - last)`, whose author has another conversion in mind.
  const unitCalls = [...nodesOf(ast)].filter(({ node }) => node.op === 'call' && TIME_FUNCTIONS.has(node.args[0]))
  const unitArguments = new Set(unitCalls.flatMap(({ node }) => childrenOf(node).map(({ child }) => child)))
  const isFixable = missing.every(({ node, from }) => from !== 'time' && !unitArguments.has(node))
  const fixes = (isFixable ? plausibleInterpretations(interpretations) : [])
    .flatMap(({ conversions }) =>
      unitChoices(conversions, inputs).map((units) => ({
        title: describeChoice(expression, conversions, units),
        path,
        value: applyConversions(expression, conversions, units),
      })),
    )
    .filter(({ value }) => compileIfValid(value, inputs))
  const issue = { code, path, message: `${message} ${remedy}` }
  if (fixes.length > 1) return [{ ...issue, choices: fixes }]
  return [fixes[0] ? { ...issue, fix: fixes[0] } : issue]
}

/** Returns lists with a unit for each conversion, seconds first. */
function unitChoices(conversions: readonly Conversion[], inputs: FormulaInputs): TimeUnit[][] {
  const stated = conversions.map(({ node }) => statedUnitOf(node, inputs))
  const openCount = stated.filter((unit) => unit === undefined).length
  if (openCount > MAX_COMBINED) return OFFERED_UNITS.map((offered) => stated.map((unit) => unit ?? offered))
  return stated.reduce<TimeUnit[][]>(
    (lists, unit) => lists.flatMap((list) => (unit ? [unit] : OFFERED_UNITS).map((next) => [...list, next])),
    [[]],
  )
}

function describeChoice(expression: string, conversions: readonly Conversion[], units: readonly TimeUnit[]): string {
  const phrases = conversions.map(({ node, to }, at) => {
    const text = textOf(expression, node)
    return to === 'time' ? `${text} as Unix ${units[at]}` : `${text} as ${units[at]}`
  })
  const last = conversions.at(-1)
  const isResult = last?.from === 'duration' && textOf(expression, last.node) === expression.trim()
  if (!isResult) return `Read ${phrases.join(' and ')}`
  const given = phrases.slice(0, -1).join(' and ')
  return given === '' ? `Give the result in ${units.at(-1)}` : `Read ${given}, and give the result in ${units.at(-1)}`
}
