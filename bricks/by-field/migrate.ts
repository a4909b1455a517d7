import { type Migrate, withoutOption } from '../kit'
import { byFieldConfig } from './config'
import { planFields } from './fields'

/** Version 1 took the mode of a text in lower case. Up to version 2, a time in JSON could be Unix seconds, which is now refused. */
export const migrate: Migrate = ({ version, settings, inputs }) => {
  const { data: config } = byFieldConfig.safeParse(settings)
  const plans = version === 1 && config ? planFields(config, inputs.value) : []
  const text = plans.find(({ take, type }) => take === 'mode' && ['text', 'json'].includes(withoutOption(type)?.kind ?? ''))
  if (!text) return { verdict: 'same', settings }
  return {
    verdict: 'corrected',
    change: `The mode of “${text.name}” now keeps its letter case and spaces, so “Rain” no longer becomes “rain”.`,
    settings,
  }
}
