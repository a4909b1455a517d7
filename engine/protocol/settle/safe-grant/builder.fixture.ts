import { type AbiParameter, encodeFunctionData } from 'viem'
import * as z from 'zod'
import { hexSchema } from '../../../../bricks/kit/chains/hex'
import { checksumOf } from './batch-file'

const fileSchema = z.looseObject({
  meta: z.looseObject({ checksum: z.string() }),
  transactions: z.array(
    z.looseObject({
      to: z.templateLiteral(['0x', z.string()]),
      value: z.literal('0'),
      data: hexSchema().nullable(),
      contractMethod: z.looseObject({ name: z.string(), inputs: z.custom<AbiParameter[]>() }).optional(),
      contractInputsValues: z.record(z.string(), z.string()).optional(),
    }),
  ),
})

/** Reads a file as Safe’s Transaction Builder does, and returns the calls that it would propose. @throws if the Builder would object. */
export function importBatchFile(text: string) {
  const file = fileSchema.parse(JSON.parse(text))
  const { checksum, ...meta } = file.meta
  if (checksumOf({ ...file, meta }) !== checksum) throw new Error('The file’s checksum is wrong.')
  return file.transactions.map(({ to, data, contractMethod, contractInputsValues = {} }) => {
    if (data || !contractMethod) return { to, data: data ?? '0x', name: undefined }
    const { name, inputs } = contractMethod
    const args = inputs.map(({ type, name = '' }) =>
      type.startsWith('tuple') ? JSON.parse(contractInputsValues[name] ?? '') : contractInputsValues[name],
    )
    return {
      to,
      name,
      data: encodeFunctionData({ abi: [{ type: 'function', name, inputs, outputs: [], stateMutability: 'nonpayable' }], args }),
    }
  })
}
