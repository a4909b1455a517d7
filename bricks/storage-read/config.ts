import * as z from 'zod'
import { ioSettings } from '../kit'
import { httpUrl } from '../kit/standards/url/http-url'
import { MAX_ADDRESS_LENGTH } from '../kit/storage/read-address'
import { MAX_GATEWAYS } from '../kit/storage/read-document'

const urlSetting = (example: string) => httpUrl(`Enter a full URL, such as ${example}.`).max(4000)

export const EXAMPLE_URL = 'https://market.demo.invalid/objects/reserves.json'

/** Settings of the Storage read brick. */
export const storageReadConfig = z.object({
  from: z
    .enum(['object', 'ipfs', 'arweave'])
    .default('object')
    .meta({
      title: 'Source',
      widget: 'select',
      names: { object: 'S3 object', ipfs: 'IPFS', arweave: 'Arweave' },
      description: 'An object in an S3-compatible store, or a file on IPFS or Arweave.',
    }),
  url: urlSetting('https://bucket.s3.eu-west-1.amazonaws.com/report.json').default(EXAMPLE_URL).meta({
    title: 'Object URL',
    widget: 'url',
    exampleDefault: 'endpoint',
    placeholder: 'https://bucket.s3.eu-west-1.amazonaws.com/report.json',
    description: 'A public URL, a presigned URL, or a private one with “Access” set to signed.',
  }),
  cid: z.string().max(MAX_ADDRESS_LENGTH).default('').meta({
    title: 'CID',
    widget: 'text',
    placeholder: 'bafkrei…',
    description: 'The content ID, optionally with a path: CID/file.json. Ignored if the CID input is wired.',
  }),
  arweaveId: z.string().max(200).default('').meta({
    title: 'Arweave ID',
    widget: 'text',
    placeholder: 'ar://…',
    description: 'The ID of a data item or transaction. Ignored if the ID input is wired.',
  }),
  // There is no default, because no public IPFS gateway can be relied on.
  gateway: urlSetting('https://ipfs.example.com').optional().meta({
    title: 'Gateway',
    widget: 'url',
    placeholder: 'https://gateway.example.com',
    description: 'For IPFS, your pinning service or your own node. Arweave defaults to arweave.net. You need not trust it.',
  }),
  expect: z
    .enum(['json', 'text', 'hash'])
    .default('json')
    .meta({
      title: 'Content',
      widget: 'select',
      names: { hash: 'hash only' },
      description: 'JSON numbers keep every digit. “hash only” accepts any file, such as a PDF.',
    }),
  sha256: z.string().max(66).default('').meta({
    title: 'SHA-256',
    widget: 'text',
    placeholder: '052f3dee…',
    description: 'If set, content with a different hash is rejected.',
  }),
  access: z.enum(['public', 'signed']).default('public').meta({
    title: 'Access',
    widget: 'select',
    description: '“signed” uses AWS Signature Version 4, for private objects.',
    advanced: true,
  }),
  region: z.string().max(40).default('us-east-1').meta({ title: 'Region', widget: 'text', advanced: true }),
  accessKey: z
    .string()
    .max(200)
    .default('{secret:S3_ACCESS_KEY}')
    .meta({ title: 'Access key', widget: 'secret', placeholder: '{secret:S3_ACCESS_KEY}', advanced: true }),
  secretKey: z
    .string()
    .max(200)
    .default('{secret:S3_SECRET_KEY}')
    .meta({ title: 'Secret key', widget: 'secret', placeholder: '{secret:S3_SECRET_KEY}', advanced: true }),
  ...ioSettings({ maxBytes: 1_048_576 }),
  fallbackGateways: z
    .array(urlSetting('https://gateway.example.com'))
    .max(MAX_GATEWAYS - 1, `Enter at most ${MAX_GATEWAYS - 1} fallback gateways.`)
    .default([])
    .meta({ title: 'Fallback gateways', widget: 'list', description: 'Tried in order if the gateway fails or sends wrong content.' }),
})

export type StorageReadConfig = z.output<typeof storageReadConfig>
