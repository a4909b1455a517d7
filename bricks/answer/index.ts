import { defineBrick, formatCount, type InputPort } from '../kit'
import { checkFixedArguments, withShapes } from '../kit/abi/argument-ports'
import { acceptsOf, isOpaque } from '../kit/codec/shape'
import { REQUEST_TYPES } from '../kit/requests/protocol'
import { answerCall } from './call'
import { checkResponse } from './check'
import { codes } from './codes'
import { type AnswerConfig, answerConfig } from './config'
import { describeAnswer, describeAnswered } from './describe'
import { typicalGas } from './gas'
import { layoutOf } from './layout'
import { migrate } from './migrate'
import { AUTOMATIC_TYPES, decimalsAt, declaredFields, declaredTypes, integerRule } from './response'

const WITH_RESPONSE = { protocol: ['functions', 'any-api'] }

const PROTOCOLS = {
  functions: { title: 'Functions', signature: 'answer(bytes32 id, bytes response, bytes err)' },
  'any-api': {
    title: 'Any API',
    signature:
      'fulfillOracleRequest2(bytes32 requestId, uint256 payment, address callbackAddress, bytes4 callbackFunctionId, uint256 expiration, bytes data)',
  },
  vrf: { title: 'VRF', signature: 'answer(bytes32 id, bytes signature)' },
}

export default defineBrick({
  id: 'answer',
  version: 2,
  migrate,
  kind: 'settle',
  title: 'Answer',
  summary: 'Sends the response to the contract whose request started the run.',
  keywords: ['fulfill', 'fulfil', 'fulfillrequest', 'callback', 'reply', 'chainlink', 'functions', 'any api', 'vrf', 'consumer'],
  icon: 'send',
  needs: [],
  config: answerConfig,
  settingConditions: { types: WITH_RESPONSE, decimals: WITH_RESPONSE, decimalsOf: WITH_RESPONSE },
  inputs: (config) => withShapes(inputsOf(config), declaredFields(config)),
  outputs: {},
  check: (context) => [
    ...checkResponse(context.config, context.inputs),
    ...checkFixedArguments(declaredFields(context.config), context, integerRule(context.config)),
  ],
  summaryPhrase: ({ protocol }) => (protocol === 'vrf' ? 'deliver the random words to the consumer' : 'answer the consumer'),
  editor: {
    requiredTrigger: ({ protocol }) => (protocol === 'vrf' ? { brick: 'random-request' } : { brick: 'request', config: { protocol } }),
    subtitle: ({ protocol }) => PROTOCOLS[protocol].title,
    rows: ({ protocol, types, decimals, overheadGas }) => [
      { label: 'Response', value: protocol === 'vrf' ? 'random words' : types.trim() || 'automatic' },
      ...(protocol === 'vrf' || decimals === undefined ? [] : [{ label: 'Decimals', value: String(decimals) }]),
      ...(overheadGas > 0 ? [{ label: 'Extra gas', value: formatCount(overheadGas) }] : []),
    ],
  },
  codes,
  settle: {
    interface: ({ protocol }) => PROTOCOLS[protocol].signature.replace(/ \w+(?=[,)])| /g, ''),
    signature: ({ protocol }) => PROTOCOLS[protocol].signature,
    answers: ({ protocol }) => protocol,
    describe: describeAnswer,
    layout: layoutOf,
    results: (config, data) => [{ kind: 'action', verb: 'answer', object: describeAnswered(config, data) }],
    decimals: (config) =>
      Object.fromEntries(
        Object.keys(responsePorts(config)).flatMap((port) => {
          const decimals = decimalsAt(port, config)
          return decimals === undefined ? [] : [[port, decimals]]
        }),
      ),
    withDecimals: (config, port, decimals) =>
      Object.keys(responsePorts(config)).length === 1
        ? { path: 'decimals', value: decimals }
        : { path: 'decimalsOf', value: { ...config.decimalsOf, [port]: decimals } },
    // Without a declared type, bytes are sent as they are, and a consumer may read them as a number.
    unverifiedInputs: (config) => declaredTypes(config)?.fields.flatMap(({ name, shape }) => (isOpaque(shape) ? name : [])) ?? [],
    deliveryGas: typicalGas,
    call: answerCall,
  },
})

function inputsOf(config: AnswerConfig): Record<string, InputPort> {
  // The port takes a request of any protocol, so that the compiler can offer to change the setting instead of removing the wire.
  const request = { title: 'Request', accepts: Object.values(REQUEST_TYPES) }
  if (config.protocol !== 'functions') return { request, ...responsePorts(config) }
  // A Functions consumer is told of a failure, so no missing input skips the brick.
  return {
    run: { title: 'Run', accepts: ['signal'], optional: true, absent: 'omit' },
    request,
    ...responsePorts(config),
    error: { title: 'Error', accepts: ['text', 'bytes', 'record{message:text}'], optional: true, absent: 'omit' },
  }
}

function responsePorts(config: AnswerConfig): Record<string, InputPort> {
  if (config.protocol === 'vrf') return {}
  const absent = config.protocol === 'functions' ? 'omit' : 'skip'
  const ports = declaredTypes(config)?.fields.map(({ name, shape }) => ({ name, accepts: acceptsOf(shape) }))
  return Object.fromEntries(
    (ports ?? [{ name: 'response', accepts: AUTOMATIC_TYPES }]).map(({ name, accepts }) => [
      name,
      { title: name === 'response' ? 'Response' : name, accepts, absent },
    ]),
  )
}
