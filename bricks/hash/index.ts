import * as z from 'zod'
import { asOptionalAs, defineBrick, orMissing, passMissing } from '../kit'
import { ALGORITHMS, hashOf } from './digest'

const ACCEPTS = {
  text: orMissing(['text']),
  bytes: orMissing(['bytes', 'address(evm)', 'address(substrate)']),
  // A missing value has a canonical form too: null.
  json: ['any'],
}

const config = z.object({
  algorithm: z.enum(ALGORITHMS).default('keccak-256').meta({ title: 'Algorithm', widget: 'select' }),
  of: z.enum(['text', 'bytes', 'json']).default('text').meta({
    title: 'Input type',
    widget: 'select',
    description: '“text” hashes UTF-8 bytes, “bytes” raw bytes, and “json” any value in canonical form (RFC 8785).',
  }),
})

export default defineBrick({
  id: 'hash',
  version: 1,
  kind: 'transform',
  title: 'Hash',
  summary: 'Computes the 32-byte hash of a value.',
  keywords: ['sha256', 'keccak', 'digest', 'keccak256', 'checksum', 'fingerprint'],
  icon: 'hash',
  needs: [],
  config,
  inputs: ({ of }) => ({ value: { title: 'Value', accepts: ACCEPTS[of] } }),
  outputs: ({ config, inputs }) => ({ hash: config.of === 'json' ? 'bytes(32)' : asOptionalAs(inputs.value, 'bytes(32)') }),
  data: { keepsWhole: () => true },
  summaryPhrase: ({ algorithm }) => `hash it with ${algorithm}`,
  editor: {
    subtitle: ({ algorithm }) => algorithm,
    rows: ({ algorithm, of }) => [
      { label: 'Algorithm', value: algorithm },
      { label: 'Input type', value: of },
    ],
  },
  execute: ({ config, inputs }) =>
    (config.of === 'json' ? undefined : passMissing(inputs.value, 'hash')) ?? { hash: hashOf(inputs.value, config) },
})
