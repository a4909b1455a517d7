import { defineBrick, type InputPort } from '../kit'
import { parseAccount } from '../kit/chains/accounts'
import { formatCallName, isMessageCall } from '../kit/substrate/call-payload'
import { argumentPorts, checkQuotedHex } from '../kit/substrate/settings'
import { checkCall } from './check'
import { type SubstrateCallConfig, substrateCallConfig } from './config'
import { describePayload, destinationOf } from './describe'
import { callNameOf, encodePayload } from './encode'
import { layoutOf } from './layout'
import { migrate } from './migrate'

const CALL = { mode: ['call'] }
const TRANSACT = { mode: ['transact'] }
const TO_PARACHAIN = { ...TRANSACT, destination: ['parachain'] }

export default defineBrick({
  id: 'substrate-call',
  version: 2,
  migrate,
  kind: 'settle',
  title: 'Substrate call',
  summary: 'Sends an extrinsic or an XCM message on a Polkadot chain, with agreed values.',
  keywords: ['asset hub', 'kusama', 'parachain', 'pallet', 'transact', 'transfer', 'payment', 'transaction', 'proxy', 'dot'],
  icon: 'file-pen-line',
  needs: [],
  config: substrateCallConfig,
  settingConditions: {
    entry: CALL,
    arguments: CALL,
    amounts: CALL,
    parachain: TO_PARACHAIN,
    feeToken: TO_PARACHAIN,
    destination: TRANSACT,
    remoteCall: TRANSACT,
    fee: TRANSACT,
    feeDecimals: TRANSACT,
    refundTo: TRANSACT,
    refTime: TRANSACT,
    proofSize: TRANSACT,
    xcmVersion: TRANSACT,
  },
  inputs: inputsOf,
  outputs: {},
  check: ({ config }) => [...checkCall(config), ...checkQuotedHex(config)],
  summaryPhrase: (config) =>
    config.mode === 'transact' ? `send a call to ${destinationOf(config)}` : `send ${nameOf(config) || 'an extrinsic'}`,
  editor: {
    subtitle: (config) => (config.mode === 'transact' ? `XCM to ${destinationOf(config)}` : nameOf(config) || 'Choose a call'),
    rows(config) {
      const call = callNameOf(config)
      return [
        { label: 'Call', value: nameOf(config) || 'none' },
        {
          label: 'Account',
          value: config.onBehalfOf ? `${config.onBehalfOf.slice(0, 6)}…${config.onBehalfOf.slice(-4)}` : 'the deployment’s',
        },
        ...(call && isMessageCall(call) ? [{ label: 'Outcome', value: 'sent, not confirmed' }] : []),
      ]
    },
  },
  codes: {
    transact_incomplete: {
      title: 'The XCM message is incomplete',
      cause: 'A call on another chain needs a destination, a fee above 0 and an account for the refund.',
      remedy: 'Fill in the setting that the message names.',
    },
  },
  settle: {
    interface: nameOf,
    signature: (config) =>
      `${nameOf(config)}${config.mode === 'transact' ? ` to ${destinationOf(config)}` : ''}${config.onBehalfOf && ` for ${config.onBehalfOf}`}`,
    extrinsic: (config) => ({ chain: config.chain, name: nameOf(config) }),
    onBehalfOf: (config) => parseAccount(config.onBehalfOf),
    describe: describePayload,
    layout: layoutOf,
    results: (config) => [
      config.mode === 'transact'
        ? { kind: 'action', verb: 'send', object: `a message to ${destinationOf(config)}` }
        : { kind: 'action', verb: 'call', object: nameOf(config) },
    ],
    decimals: ({ mode, amounts }) =>
      mode === 'transact' ? {} : Object.fromEntries(Object.entries(amounts).map(([path, { decimals }]) => [path, decimals])),
    deliveryGas: () => 0,
    call: ({ config, inputs }) => ({ data: encodePayload(config, inputs), deliveryGas: 0 }),
  },
})

function inputsOf(config: SubstrateCallConfig): Record<string, InputPort> {
  if (config.mode === 'call') return argumentPorts(config)
  return config.remoteCall === '' ? { call: { title: 'Remote call', accepts: ['bytes'] } } : {}
}

function nameOf(config: SubstrateCallConfig): string {
  const call = callNameOf(config)
  return call ? formatCallName(call) : ''
}
