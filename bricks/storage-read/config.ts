import * as z from 'zod'
import { ioSettings } from '../kit'
import { httpUrl } from '../kit/standards/url/http-url'
import { MAX_ADDRESS_LENGTH } from '../kit/storage/read-address'
import { MAX_GATEWAYS } from '../kit/storage/read-document'

const urlSetting = (example: string) => httpUrl(`Enter a full URL, such as ${example}.`).max(4000)

const gateway = urlSetting('https://ipfs.example.com')
const GATEWAY_HELP =
  'The gateway of your pinning service or your own IPFS node. You need not trust it, because content is verified against the CID.'

/** Settings of versions 1 and 2. Their default gateway is retired, but it is part of their bundle ids. */
export const storageReadConfig = z.object({
  from: z
    .enum(['object', 'ipfs'])
    .default('object')
    .meta({
      title: 'Source',
      widget: 'select',
      names: { object: 'S3 object', ipfs: 'IPFS' },
      description: 'An object in an S3-compatible store, or IPFS content.',
    }),
  url: urlSetting('https://bucket.s3.eu-west-1.amazonaws.com/report.json')
    .default('https://market.demo.invalid/objects/reserves.json')
    .meta({
      title: 'Object URL',
      widget: 'url',
      exampleDefault: 'endpoint',
      placeholder: 'https://bucket.s3.eu-west-1.amazonaws.com/report.json',
      description: 'A public URL, a presigned URL, or a private one with “Access” set to signed.',
    }),
  cid: z.string().max(200).default('').meta({
    title: 'CID',
    widget: 'text',
    placeholder: 'bafkrei…',
    description: 'The IPFS content ID. Ignored if the CID input is wired.',
  }),
  gateway: gateway.default('https://ipfs.io').meta({ title: 'Gateway', widget: 'url', description: GATEWAY_HELP }),
  expect: z
    .enum(['json', 'text'])
    .default('json')
    .meta({ title: 'Content', widget: 'select', description: 'JSON numbers keep every digit.' }),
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
})

/** Settings from version 3 on, which can also hash a binary file. */
export const binaryStorageReadConfig = storageReadConfig.extend({
  expect: z
    .enum(['json', 'text', 'hash'])
    .default('json')
    .meta({
      title: 'Content',
      widget: 'select',
      names: { hash: 'hash only' },
      description: 'JSON numbers keep every digit. “hash only” accepts any file, such as a PDF.',
    }),
})

/** Settings from version 4 on, which has no default gateway, because no public gateway can be relied on. */
export const ownGatewayStorageReadConfig = binaryStorageReadConfig.extend({
  gateway: gateway.optional().meta({ title: 'Gateway', widget: 'url', placeholder: 'https://ipfs.example.com', description: GATEWAY_HELP }),
})

/** The parsed settings of versions 1 to 4. */
export type StorageReadConfig = z.output<typeof ownGatewayStorageReadConfig>

const { from, url, cid, gateway: ownGateway, ...otherSettings } = ownGatewayStorageReadConfig.shape

/** Settings from version 5 on, which adds Arweave, IPFS paths and fallback gateways. */
export const failoverStorageReadConfig = z.object({
  from: z
    .enum(['object', 'ipfs', 'arweave'])
    .default('object')
    .meta({
      ...from.meta(),
      names: { object: 'S3 object', ipfs: 'IPFS', arweave: 'Arweave' },
      description: 'An object in an S3-compatible store, or a file on IPFS or Arweave.',
    }),
  url,
  cid: z
    .string()
    .max(MAX_ADDRESS_LENGTH)
    .default('')
    .meta({ ...cid.meta(), description: 'The content ID, optionally with a path: CID/file.json. Ignored if the CID input is wired.' }),
  arweaveId: z.string().max(200).default('').meta({
    title: 'Arweave ID',
    widget: 'text',
    placeholder: 'ar://…',
    description: 'The ID of a data item or transaction. Ignored if the ID input is wired.',
  }),
  gateway: ownGateway.meta({
    ...ownGateway.meta(),
    placeholder: 'https://gateway.example.com',
    description: 'For IPFS, your pinning service or your own node. Arweave defaults to arweave.net. You need not trust it.',
  }),
  ...otherSettings,
  fallbackGateways: z
    .array(urlSetting('https://gateway.example.com'))
    .max(MAX_GATEWAYS - 1, `Enter at most ${MAX_GATEWAYS - 1} fallback gateways.`)
    .default([])
    .meta({ title: 'Fallback gateways', widget: 'list', description: 'Tried in order if the gateway fails or sends wrong content.' }),
})

/** The parsed settings of version 5. */
export type FailoverStorageReadConfig = z.output<typeof failoverStorageReadConfig>
