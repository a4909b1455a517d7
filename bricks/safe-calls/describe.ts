import { decodeAbiParameters, type Hex, slice } from 'viem'
import { type DescribedCall, isHex, writeDecimal } from '../kit'
import { decodeSafePayload, type SafeCall } from '../kit/safe/payload'
import type { SafeCallsConfig } from './config'
import { COIN_DECIMALS, type ListedCall, readCalls } from './listed-calls'

/** Describes each call of a report, in order, with amounts in whole units. Returns undefined for data of other settings. */
export function describeCalls(config: SafeCallsConfig, data: string): DescribedCall | undefined {
  const payload = isHex(data) ? decodeSafePayload(data) : undefined
  if (!payload) return undefined
  try {
    const listed = readCalls(config)
    const args = payload.items
      .flatMap(({ calls }) => calls)
      .map((call, index) => {
        const settings = listed[Number(call.rule)]
        if (!settings) throw new RangeError('The settings have no such call')
        return { name: `Call ${index + 1}`, type: settings.name, value: describeCall(settings, call) }
      })
    return { name: 'execute', args }
  } catch {
    // The call was made with other settings, so the caller falls back to its signature.
    return undefined
  }
}

/** Describes the calls of one row in a line. */
export const describeRow = (listed: readonly ListedCall[], calls: readonly SafeCall[]): string =>
  listed
    .flatMap((settings) => calls.filter(({ rule }) => Number(rule) === settings.index).map((call) => describeCall(settings, call)))
    .join('; ')

function describeCall({ abi, args, spends, settings }: ListedCall, { to, value, data }: SafeCall): string {
  const coins = `${inUnits(value, COIN_DECIMALS)} ${value === 10n ** 18n ? 'coin' : 'coins'}`
  if (!abi) return `Send ${coins} to ${to}`
  const encoded: Hex = args.length === 0 ? '0x' : slice(data, 4)
  const values = decodeAbiParameters(abi.inputs, encoded)
  if (settings.action === 'function') {
    const shown = args.map(({ name, decimalsOf }, index) => {
      const [argument, decimals] = [values[index], Object.hasOwn(decimalsOf, name) ? decimalsOf[name] : undefined]
      return `${name}: ${typeof argument === 'bigint' && decimals ? inUnits(argument, decimals) : show(argument)}`
    })
    return `Call ${abi.name}(${shown.join(', ')}) on ${to}${value > 0n ? ` with ${coins}` : ''}`
  }
  const tokens = `${inUnits(BigInt(String(values[1])), spends?.decimals ?? 0)} of the token ${to}`
  return settings.action === 'transfer' ? `Send ${tokens} to ${show(values[0])}` : `Approve ${tokens} for ${show(values[0])}`
}

const inUnits = (coefficient: bigint, scale: number): string => writeDecimal({ coefficient, scale })

function show(value: unknown): string {
  if (typeof value === 'object' && value !== null) return `[${Object.values(value).map(show).join(', ')}]`
  return isHex(value) ? value.toLowerCase() : String(value)
}
