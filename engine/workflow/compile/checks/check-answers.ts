import { Fault } from '../../../../bricks/kit'
import type { RequestProtocol } from '../../../../bricks/kit/requests/protocol'
import type { Diagnostic } from '../../graph/diagnostic'
import { wireLastValue } from '../missing-output'
import type { SettlementPoint } from '../plan'
import type { ResolvedNode } from '../resolve'

const PROTOCOL_NAMES: Record<RequestProtocol, string> = { functions: 'Functions', 'any-api': 'Any API', vrf: 'VRF' }

/** Returns the chain and contract whose requests start a workflow, or undefined if something else starts it. */
export function requestSourceOf(nodes: readonly ResolvedNode[]): SettlementPoint['answer'] {
  const trigger = nodes.find(({ brick }) => brick.trigger?.watch)
  try {
    const watch = trigger?.config && trigger.brick.trigger?.watch?.(trigger.config)
    if (watch?.kind !== 'event' || !watch.requests) return undefined
    return { chain: watch.chain, protocol: watch.requests.protocol, contract: watch.requests.contract }
  } catch (error) {
    // The trigger reports its invalid settings itself.
    if (error instanceof Fault) return undefined
    throw error
  }
}

/**
 * Adds the diagnostics that pair a request trigger with exactly one Answer, and removes the general ones that they replace. Codes:
 * `answer_missing`, `answer_without_request`, `several_answers`, `answer_protocol`, `request_unwired`.
 */
export function withAnswerChecks(diagnostics: readonly Diagnostic[], nodes: readonly ResolvedNode[]): Diagnostic[] {
  const trigger = nodes.find(({ brick }) => brick.kind === 'trigger')
  const answers = nodes.filter(({ brick }) => brick.settle?.answers).toSorted((a, b) => (a.node.id < b.node.id ? -1 : 1))
  const protocol = trigger && requestSourceOf([trigger])?.protocol
  const [answer, ...extra] = answers
  if (!trigger || !protocol) {
    // Whether a trigger with invalid settings takes requests is unknown.
    if (!answer || (trigger && !trigger.config)) return [...diagnostics]
    const kept = diagnostics.filter((one) => one.code !== 'no_trigger' && !answers.some((each) => isAboutRequest(one, each)))
    return [...kept, ...answers.map((each) => withoutRequest(each, trigger))]
  }
  if (!answer) {
    // Like a workflow without any write, one that is still being built can be dry-run.
    const severity = diagnostics.find(({ code }) => code === 'no_settle')?.severity ?? 'error'
    const message = `Nothing answers the requests that ${trigger.brick.title} receives. Add an Answer before deploying.`
    // A VRF request is answered without a response.
    const response = protocol === 'vrf' ? undefined : wireLastValue(nodes, 'response', { title: 'Response', accepts: ['any'] })
    const inputs = { request: { node: trigger.node.id, port: 'request' }, ...response }
    const missing: Diagnostic = {
      severity,
      code: 'answer_missing',
      node: trigger.node.id,
      message,
      fix: { kind: 'add-node', title: 'Add an Answer', brick: 'answer', config: { protocol }, inputs },
    }
    return [...diagnostics.filter(({ code }) => code !== 'no_settle'), missing]
  }
  const wrongProtocol = checkProtocol(answer, trigger, protocol)
  // The inputs depend on the protocol, so missing ones are reported once it is right.
  const isReplaced = (one: Diagnostic) =>
    isAboutRequest(one, answer) || (wrongProtocol.length > 0 && one.node === answer.node.id && one.code === 'unwired_input')
  return [
    ...diagnostics.filter((one) => !isReplaced(one)),
    ...wrongProtocol,
    ...checkRequestWire(answer, trigger),
    ...extra.map(
      ({ node, brick }): Diagnostic => ({
        severity: 'error',
        code: 'several_answers',
        node: node.id,
        message: `A request takes one answer, and ${answer.node.id} already sends it. Remove this brick, and join the branches with a Merge.`,
        fix: { kind: 'remove-node', title: `Remove this ${brick.title}`, node: node.id },
      }),
    ),
  ]
}

/** Whether a general diagnostic only says that an Answer lacks its request. */
const isAboutRequest = ({ node, code, port }: Diagnostic, answer: ResolvedNode): boolean =>
  node === answer.node.id &&
  answer.config !== undefined &&
  (code === 'unreachable' || (port === 'request' && (code === 'unwired_input' || code === 'type_mismatch')))

const withoutRequest = ({ node, brick }: ResolvedNode, trigger: ResolvedNode | undefined): Diagnostic => ({
  severity: 'error',
  code: 'answer_without_request',
  node: node.id,
  message: `${brick.title} needs a request, but the workflow ${trigger ? `starts on ${trigger.brick.title}` : 'has no trigger'}. Use the trigger Request or Random request, or a Contract write instead.`,
  // No fix adds the trigger, because only the owner knows its consumers and their source code.
  ...(trigger && { fix: { kind: 'remove-node', title: `Remove ${brick.title}`, node: node.id } }),
})

function checkProtocol({ node, brick, config }: ResolvedNode, trigger: ResolvedNode, protocol: RequestProtocol): Diagnostic[] {
  const own = config && brick.settle?.answers?.(config)
  if (own === undefined || own === protocol) return []
  return [
    {
      severity: 'error',
      code: 'answer_protocol',
      node: node.id,
      path: 'protocol',
      message: `${brick.title} is set to ${PROTOCOL_NAMES[own]}, but ${trigger.brick.title} receives ${PROTOCOL_NAMES[protocol]} requests.`,
      fix: { kind: 'set-config', title: `Answer with ${PROTOCOL_NAMES[protocol]}`, node: node.id, path: 'protocol', value: protocol },
    },
  ]
}

function checkRequestWire({ node, config, from }: ResolvedNode, trigger: ResolvedNode): Diagnostic[] {
  const wire = requestWire(trigger, node.id)
  if (!config || (from.request?.node === wire.from.node && from.request.port === wire.from.port)) return []
  return [
    {
      severity: 'error',
      code: 'request_unwired',
      node: node.id,
      port: 'request',
      message: `“Request” must be connected directly to the output “Request” of ${trigger.brick.title}.`,
      fix: { kind: 'add-wire', title: `Connect it to ${trigger.brick.title}`, ...wire },
    },
  ]
}

const requestWire = (trigger: ResolvedNode, answer: string) => ({
  from: { node: trigger.node.id, port: 'request' },
  to: { node: answer, port: 'request' },
})
