import { sha384 } from '@noble/hashes/sha2.js'
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import type { Hex } from '../../../bricks/kit/chains/hex'
import { type EnclavePolicy, enclavePolicySchema } from '../deploy/enclave-policy'
import { type RuntimeEvent, runtimeEventsSchema } from './claim'

/** The type of dstack’s runtime events, 0x08000001, in little-endian order. A type that the log supplied could disguise an event. */
const RUNTIME_EVENT_TYPE = Uint8Array.of(1, 0, 0, 8)

const dstackLogSchema = z.array(z.object({ imr: z.int(), event: z.string(), event_payload: z.string(), version: z.unknown().optional() }))
const providerSchema = z.object({ name: z.string().max(40), id: z.string() })

const badLog = (message: string): Fault =>
  new Fault('enclave_log', message, { remedy: 'Use the event log that dstack’s guest agent returned together with this quote.' })

/** Parses JSON, or returns undefined, which the caller’s schema then refuses. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Takes the events of RTMR3 from dstack’s event log, which is a list or its JSON text. @throws {Fault} `enclave_log`. */
export function runtimeEventsOf(log: unknown): RuntimeEvent[] {
  const entries = dstackLogSchema.safeParse(typeof log === 'string' ? tryParseJson(log) : log).data?.filter(({ imr }) => imr === 3)
  if (!entries) throw badLog('The event log is not a list of dstack’s events.')
  if (entries.some(({ version = 1 }) => version !== 1))
    throw new Fault('enclave_log', 'The event log has version 2 or later, and only version 1 is supported.', {
      remedy: 'Remove event_log_version from app-compose.json.',
    })
  const events = runtimeEventsSchema.safeParse(
    entries.map(({ event, event_payload }) => ({ name: event, payload: `0x${event_payload.toLowerCase()}` })),
  )
  if (!events.success) throw badLog(`The event log is malformed. ${events.error.issues[0]?.message}`)
  return events.data
}

/** Computes RTMR3 from names and payloads. The digests in dstack’s log are ignored, because they authenticate neither. */
export function replayEvents(events: readonly RuntimeEvent[]): Hex {
  let register: Uint8Array = new Uint8Array(48)
  for (const { name, payload } of events) {
    const digest = sha384(concatBytes(RUNTIME_EVENT_TYPE, utf8ToBytes(`:${name}:`), hexToBytes(payload.slice(2))))
    register = sha384(concatBytes(register, digest))
  }
  return `0x${bytesToHex(register)}`
}

/** What dstack recorded while it booted. */
export interface Boot {
  program: Hex
  keyProvider: EnclavePolicy['keyProvider']
}

/**
 * Checks events against a quote’s RTMR3, and reads the boot from them. A program can append events, so only those before the first
 * `system-ready` count. @throws {Fault} `enclave_log`, `enclave_key_provider`.
 */
export function readBoot(events: readonly RuntimeEvent[], rtmr3: Hex): Boot {
  if (replayEvents(events) !== rtmr3) throw badLog('The event log does not lead to the quote’s RTMR3.')
  const end = events.findIndex(({ name }) => name === 'system-ready')
  if (end < 0) throw badLog('The event log has no system-ready event, so the boot had not finished.')
  function payloadOf(name: string): Hex {
    const [event, ...more] = events.slice(0, end).filter((one) => one.name === name)
    if (!event || more.length > 0) throw badLog(`The boot has ${event ? 'more than one' : 'no'} ${name} event.`)
    return event.payload
  }
  const program = payloadOf('compose-hash')
  if (program.length !== 66) throw badLog('The compose hash does not have 32 bytes.')
  const provider = providerSchema.safeParse(tryParseJson(new TextDecoder().decode(hexToBytes(payloadOf('key-provider').slice(2))))).data
  if (!provider) throw badLog('The key-provider event is malformed.')
  const keyProvider = enclavePolicySchema.shape.keyProvider.safeParse({ name: provider.name, id: `0x${provider.id.toLowerCase()}` }).data
  if (keyProvider) return { program, keyProvider }
  throw new Fault('enclave_key_provider', `The key provider ${JSON.stringify(provider.name)} is not supported, or has no id.`, {
    remedy: 'Run the node with dstack’s local key provider or with a KMS.',
  })
}
