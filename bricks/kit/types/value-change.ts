import type { TypedValue } from './form-field'

/** The current value of each of a form’s numbers, by field name. */
export type CurrentValues = Readonly<Record<string, string>>

const LARGE_PERCENT = 10

/**
 * Compares a typed number with its field’s current value. Returns undefined if there is none. The text is only shown, so floats suffice.
 * @example describeChange({ name: 'nav', type: 'decimal', value: '99' }, { nav: '100' })?.text // => 'Current value: 100. Change: −1 %.'
 */
export function describeChange(
  { name, value }: TypedValue,
  currentValues: CurrentValues = {},
): { text: string; isLarge: boolean } | undefined {
  if (!Object.hasOwn(currentValues, name)) return undefined
  const current = `Current value: ${currentValues[name]}.`
  if (!/^-?\d+(?:\.\d+)?$/.test(value)) return { text: current, isLarge: false }
  const [was, now] = [Number(currentValues[name]), Number(value)]
  if (now === was) return { text: `${current} No change.`, isLarge: false }
  const percent = Number(Math.abs(((now - was) / was) * 100).toPrecision(4))
  const size = was === 0 ? value.replace('-', '') : `${percent}\u00a0%`
  return { text: `${current} Change: ${now > was ? '+' : '−'}${size}.`, isLarge: percent > LARGE_PERCENT }
}
