import * as z from 'zod'
import { compressionError } from '../kit/codec/compression'
import { typedBytesSettings } from '../kit/codec/fields'
import { TEXT_FORMS } from '../kit/codec/text-forms'

/** Settings of the Encode brick. */
export const encodeConfig = z.object({
  format: z
    .enum(['abi', 'scale', 'json', 'utf8', ...TEXT_FORMS, 'bytes32'], compressionError)
    .default('abi')
    .meta({
      title: 'Format',
      widget: 'select',
      description:
        'abi: Solidity’s abi.encode. scale: Substrate’s SCALE. json: canonical JSON. utf8: text to bytes. hex, base64: bytes to text. bytes32: short text, padded to 32 bytes.',
    }),
  ...typedBytesSettings(),
  of: z
    .enum(['bytes', 'text'])
    .default('bytes')
    .meta({ title: 'Input', widget: 'select', description: 'Bytes, or text encoded as UTF-8.' }),
  rounding: z
    .enum(['exact', 'half-even', 'half-up', 'down', 'up', 'floor', 'ceil'])
    .default('exact')
    .meta({ title: 'Rounding', widget: 'select', description: '“exact” fails if a digit would be lost.', advanced: true }),
  timeUnit: z.enum(['s', 'ms']).default('s').meta({ title: 'Time unit', widget: 'select', advanced: true }),
})

/** Settings of the Encode brick, with defaults applied. */
export type EncodeConfig = z.output<typeof encodeConfig>
