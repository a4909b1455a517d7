import { promisify } from 'node:util'
import { brotliCompress, brotliDecompress, constants, deflateRawSync, inflateRawSync } from 'node:zlib'

/** The first byte of a compressed value. */
const DEFLATE = 1
const BROTLI = 2
/** Deflate finds repeats within 32 KiB. Longer texts get Brotli, whose window holds a whole run, so each response is stored once. */
const MAX_DEFLATE_LENGTH = 32_768

/** A preset dictionary with the keys that every run has. Stored runs cannot be read without it, so a change needs a new first byte. */
const DICTIONARY = Buffer.from(
  [
    '"type":"settlement.signed","data":{"hash": "0x", "slot": 0, "chain": "eip155:", "nonce": , "receiver": "0x',
    '"type":"settlement.broadcast","type":"settlement.final", "block": }], "calls" : [{"chain" : "eip155:", "address" : "0x", "nonce" : ',
    ', "data" : "0x"}], "transactions" : [{"hash":"0x","chain":"eip155:","address":"0x","nonce":,"raw":"0x","gas":"","signed_at_block":',
    ',"max_fee_per_gas_wei":"","max_priority_fee_per_gas_wei":"{"observations" : [{"run_id":"0x","worker":"0x","body":{"run": "0x',
    '", "bundle": "0x", "values": {"": {"value": ""}}, "worker": "0x", "settled": {}, "inputHash": "0x", "stateHash": "0x',
    '", "observedAtMs": , "exchangesHash": "0x"},"signature":"0x","hash":"0x","exchanges":[{"reply": {"body": "{\\"", "status": 200',
    ', "headers": {"date": " GMT", "content-type": "application/json"}, "receivedAtMs": }, "request": {"url": "https://", "method": "GET"',
    ', "headers": {"accept": "application/json"}}}],"trace":{"": {"ms": 0.0, "state": "ok", "inputs": {"run": true}, "outputs": {"body": {',
    '"text": "", "status": "200"}}, "time": "json": {"}}},"received_ms":}], "attestations" : [{"slot":-1,"digest":"0x","created_ms":',
    '}], "agreement" : {"run": "0x", "set": [{"body": "}, "signature": "0x"}], "left": [], "nowMs": "}}, "setHash": "0x", "judgements": {"',
    '": [{"inlier": true, "worker": "0x", "offPercent": "0"}]}}, "events" : [{"run_id":"0x","seq":1,"type":"run.due","data":{"input": {',
    '"scheduledAtMs": }, "dueAtMs": , "version": 1, "deployment": "0x", "triggerKey": ""},"at_ms":,"type":"committee.ready","data":{"f": 1',
    ', "n": 4, "q": 3, "epoch": , "members": [{"city": "", "index": , "region": "", "address": "0x", "stakePha": , "confidence": }]',
    ', "deadlineMs": , "rosterSize": , "setVersion": ,"type":"observation.received","data":{"hash": "0x", "tookMs": ',
    ',"type":"agreement.reached","data":{"nowMs": , "members": ["0x,"type":"attestation.received","data":{"slot": -1, "digest": "0x',
  ].join(''),
)

/** Compresses the JSON of a packed run. */
export async function compress(text: string): Promise<Buffer> {
  if (text.length <= MAX_DEFLATE_LENGTH) return Buffer.concat([Buffer.of(DEFLATE), deflateRawSync(text, { dictionary: DICTIONARY })])
  const params = { [constants.BROTLI_PARAM_QUALITY]: 4, [constants.BROTLI_PARAM_SIZE_HINT]: text.length }
  return Buffer.concat([Buffer.of(BROTLI), await promisify(brotliCompress)(text, { params })])
}

/** Returns the text that `compress` was given. */
export async function decompress(bytes: Uint8Array): Promise<string> {
  const body = bytes.subarray(1)
  return String(bytes[0] === DEFLATE ? inflateRawSync(body, { dictionary: DICTIONARY }) : await promisify(brotliDecompress)(body))
}
