import type { InputTypes, Migrate, StoredBrick } from '../kit'
import { unlessInvalid } from '../kit/abi/migrate'
import { contractWriteConfig } from './config'
import { parametersOf } from './encode'

type Settings = StoredBrick['settings']

/** Versions 1 to 3 ran with their examples, and version 1 scaled every integer. Versions 1 to 4 guessed a typed value’s type. */
export const migrate: Migrate = ({ version, settings: given, inputs }) => {
  const example = (given.mode ?? 'function') === 'function' ? { signature: 'setPrice(uint256 price)' } : { report: 'int256 value' }
  const settings = version <= 3 ? { ...example, ...given } : given
  return { verdict: 'same', guessedInputTypes: true, settings: version === 1 ? withDecimalsOfEach(settings, inputs) : settings }
}

/** Replaces the one setting `decimals` with an entry for each integer. A time was never scaled. */
function withDecimalsOfEach({ decimals = 8, ...settings }: Settings, inputs: InputTypes): Settings {
  const config = contractWriteConfig.safeParse(settings).data
  if (!config) return settings
  const scaled = unlessInvalid(() => parametersOf(config)).filter(({ name, shape }) => {
    const type = inputs[name]
    const isTime = (type?.kind === 'list' ? type.of : type)?.kind === 'time'
    return (shape.kind === 'list' ? shape.of : shape).kind === 'integer' && !isTime
  })
  return { ...settings, decimalsOf: { ...Object.fromEntries(scaled.map(({ name }) => [name, decimals])), ...config.decimalsOf } }
}
