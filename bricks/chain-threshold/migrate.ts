import type { Migrate, StoredBrick } from '../kit'
import { checkArguments } from '../kit/abi/arguments'
import { describeMisreadArgument, unlessInvalid, verdictOf } from '../kit/abi/migrate'
import { readFunction } from '../kit/abi/signature'
import { withFinalizedDefault } from '../kit/watch/migrate'
import { thresholdConfig } from './config'

/**
 * Versions 1 and 2 had another default finality, and ran with their examples. Versions 1 to 3 misread some arguments, and verified no
 * checksum inside a list. Version 1 ignored surplus return data, which now fails before a run starts.
 */
export const migrate: Migrate = ({ version, settings: given }) => {
  const settings = version <= 2 ? withFormerDefaults(given) : given
  const config = thresholdConfig.safeParse(settings).data
  if (config?.mode !== 'call') return { verdict: 'same', settings }
  const parameters = unlessInvalid(() => readFunction(config.function).inputs)
  const args = { ...config.args }
  for (const parameter of parameters) {
    const { name } = parameter
    const [issue] = parameter.type === 'address' ? [] : checkArguments([parameter], { args, decimalsOf: {} })
    // An address in lower case has no checksum, and is the same address.
    if (issue?.code === 'address_checksum') args[name] = String(args[name]).replace(/0x[\da-f]{40}\b/gi, (hex) => hex.toLowerCase())
  }
  return { ...verdictOf(describeMisreadArgument(parameters, args)), settings: given.args ? { ...settings, args } : settings }
}

const withFormerDefaults = (settings: StoredBrick['settings']) => ({
  line: '1',
  ...(settings.mode === 'call' && { function: 'balanceOf(address owner) returns (uint256)' }),
  ...withFinalizedDefault(settings),
})
