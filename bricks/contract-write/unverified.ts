import { trustsItsBytes } from '../kit/abi/trusted-bytes'
import { readFunction } from '../kit/abi/write-signature'
import { isOpaque } from '../kit/codec/shape'
import type { ContractWriteConfig } from './config'
import { parametersOf } from './encode'

/** Returns the inputs that may be unverified. A branch may decide only a call that has such parameters and no others, so no amount. */
export function unverifiedInputsOf(config: ContractWriteConfig): string[] {
  if (config.mode === 'function' && trustsItsBytes(readFunction(config.signature).abi)) return []
  const parameters = parametersOf(config)
  const names = parameters.filter(({ shape }) => isOpaque(shape)).map(({ name }) => name)
  return names.length > 0 && names.length === parameters.length ? ['run', ...names] : names
}
