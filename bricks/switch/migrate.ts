import type { Migrate, Verdict } from '../kit'
import { judgeEquality } from '../kit/comparison/migrate'
import { migrateFormula } from '../kit/formula/migrate'
import { switchConfig } from './config'

const SPELLINGS = 'A text in a formula now also matches other spellings of an address or a bytes32 symbol.'

/** Earlier versions guessed a value’s type from its spelling, and a time in their formulas was a number of milliseconds. */
export const migrate: Migrate = ({ version, settings, inputs }) => {
  const { data: config } = switchConfig.safeParse(settings)
  if (!config) return { verdict: 'same', settings }
  const { by, type, cases, ss58 } = config
  if (by === 'value')
    return { ...worstOf(cases.map(({ when }) => judgeEquality({ version, type: inputs.value, text: when, ss58 }))), settings }

  if (type === 'time') {
    const formulas = cases.map(({ name, when }) => ({ name, ...migrateFormula(when, { value: type }) }))
    return { ...worstOf(formulas), settings: { ...settings, cases: formulas.map(({ name, expression }) => ({ name, when: expression })) } }
  }
  const comparedLetters = version === 1 && type === 'text' && cases.some(({ when }) => /["']/.test(when))
  return comparedLetters ? { verdict: 'corrected', change: SPELLINGS, settings } : { verdict: 'same', settings }
}

function worstOf(verdicts: readonly Verdict[]): Verdict {
  const changed = verdicts.filter((one) => one.verdict !== 'same')
  const worst = changed.find(({ verdict }) => verdict === 'reinterpreted') ?? changed[0]
  return worst ? { verdict: worst.verdict, change: worst.change } : { verdict: 'same' }
}
