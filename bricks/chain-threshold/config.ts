import * as z from 'zod'
import { evmAddressSetting, isDecimal, signedDecimalSetting, unitSetting } from '../kit'
import { everyBlocksSetting, paceSettings, watchedChainSetting } from '../kit/watch/settings'

/** Settings of the State threshold brick. */
export const thresholdConfig = z.object({
  chain: watchedChainSetting(),
  mode: z.enum(['balance', 'call']).default('balance').meta({
    title: 'Reads',
    widget: 'select',
    description: 'An account’s balance in the chain’s own coin, or what a function returns, such as a token’s balanceOf.',
  }),
  account: evmAddressSetting().default('').meta({ title: 'Account', widget: 'contract', placeholder: '0x…' }),
  contract: evmAddressSetting().default('').meta({ title: 'Contract', widget: 'contract', placeholder: '0x…' }),
  function: z
    .string()
    .max(1000)
    .default('balanceOf(address owner) returns (uint256)')
    .meta({ title: 'Function', widget: 'abi-function', abi: 'read', description: 'With what it returns.' }),
  args: z
    .record(z.string(), z.string().max(2000))
    .default({})
    .meta({ title: 'Arguments', widget: 'map', description: 'Each parameter and its value; numbers whole, lists as JSON.' }),
  result: z
    .string()
    .max(200)
    .default('')
    .meta({ title: 'Result', widget: 'text', description: 'Its name, where the function returns several numbers.' }),
  decimals: z
    .int()
    .min(0)
    .max(77)
    .default(0)
    .meta({ title: 'Decimals', widget: 'number', description: 'Digits after the point in the result.' }),
  when: z.enum(['below', 'above']).default('below').meta({ title: 'When it is', widget: 'select' }),
  line: signedDecimalSetting().default('1').meta({ title: 'Line', widget: 'text', description: 'A value right on it starts no run.' }),
  rearm: z
    .string()
    .refine((text): boolean => text === '' || isDecimal(text), 'Use a plain number such as 1.1, without an exponent or needless zeros.')
    .default('')
    .meta({ title: 'Re-arm at', widget: 'text', description: 'No further run starts until the value was back here. Empty: at the line.' }),
  unit: unitSetting().meta({ title: 'Unit', widget: 'text', placeholder: 'ETH', advanced: true }),
  everyBlocks: everyBlocksSetting().default(1).meta({
    title: 'Read every',
    widget: 'number',
    unit: 'blocks',
    description: 'Each reading is a question to the chain’s node.',
    advanced: true,
  }),
  ...paceSettings(),
})

/** Settings of the State threshold brick, complete. */
export type ThresholdConfig = z.output<typeof thresholdConfig>
