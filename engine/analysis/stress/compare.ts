import { absolute, add, compareDecimals, type Exact, multiply, readDecimal, subtract } from '../../../bricks/kit'
import { describeValues, type Output } from './outputs'
import type { Run } from './runner'

/** The writes and effects of a run, without messages and answers that report a failure. */
export const resultsOf = ({ outputs }: Run): [string, Output][] => [...outputs].filter(([, { reportsFailure }]) => !reportsFailure)

/**
 * Whether `run` also writes or sends this. A list may pay only some of that run’s rows if it holds as many more as it leaves unpaid. They
 * are counted, because a row with a corrupted id cannot be matched.
 */
export function isOutputOf(run: Run, [node, { key, payments, held = 0 }]: [string, Output]): boolean {
  const other = run.outputs.get(node)
  if (other?.key === key) return true
  if (!payments || !other?.payments) return false
  return other.payments.size - payments.size <= held - (other.held ?? 0) && [...payments].every((payment) => other.payments?.has(payment))
}

/** Whether everything that `run` writes or sends is also written or sent by `other`. */
export const isPartOf = (run: Run, other: Run): boolean => resultsOf(run).every((result) => isOutputOf(other, result))

/** Whether two runs write and send exactly the same. */
export const isEqual = (a: Run, b: Run): boolean => isPartOf(a, b) && isPartOf(b, a)

const NUMBER = /(?<![\w.])-?\d{1,150}(?:\.\d{1,150})?(?!\w)/g

/**
 * Whether a run differs from the clean (uncorrupted) run only in numbers that are within a `tolerance` of it, or within the range of the
 * `honest` runs. It is enough if this holds for the agreed values, because everything after them is deterministic.
 */
export function isInRange(run: Run, clean: Run, honest: readonly Run[], tolerance = '0.01'): boolean {
  const written = (each: Run) => resultsOf(each).map(([node, { value }]) => `${node}: ${value}`)
  const agreed = ({ agreed: values }: Run) => Object.entries(values).map(([node, ports]) => `${node}: ${describeValues(ports)}`)
  return [written, agreed].some((view) => {
    const [actual, expected, ...others] = [run, clean, ...honest].map((each) => splitNumbers(view(each).join('\n')))
    if (!actual || !expected || actual.shape !== expected.shape || actual.numbers.length === 0) return false
    return actual.numbers.every((number, index) => {
      const center = expected.numbers[index] ?? number
      const margin = multiply(absolute(center), readDecimal(tolerance))
      const known = others.flatMap(({ shape, numbers }) => (shape === actual.shape ? (numbers[index] ?? []) : []))
      const limits = [subtract(center, margin), add(center, margin), ...known]
      return limits.some((limit) => compareDecimals(limit, number) <= 0) && limits.some((limit) => compareDecimals(limit, number) >= 0)
    })
  })
}

/** The numbers in a written value, approximately. */
export const numbersOf = (value: string): number[] => (value.match(NUMBER) ?? []).map(Number)

const splitNumbers = (text: string): { shape: string; numbers: Exact[] } => ({
  shape: text.replace(NUMBER, '#'),
  numbers: (text.match(NUMBER) ?? []).map(readDecimal),
})
