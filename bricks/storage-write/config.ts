import * as z from 'zod'
import { durationSetting } from '../kit'
import { storeSettings } from '../kit/storage/store-settings'

const content = z.enum(['json', 'text']).default('json').meta({
  title: 'Content',
  widget: 'select',
  description: 'JSON stores any value in canonical form. Text stores a text unchanged.',
})

const timeoutMs = durationSetting(100, 30_000)
  .default(15_000)
  .meta({ title: 'Timeout', widget: 'duration', unit: 'ms', description: 'Applies to each attempt.', advanced: true })

/** Settings of the Storage write brick. */
export const storageWriteConfig = storeSettings.extend({
  content,
  storeFirst: z.boolean().default(false).meta({
    title: 'Store first, then settle',
    widget: 'toggle',
    description: 'Writes on chain only after the upload has succeeded, so that the chain never names missing content.',
  }),
  timeoutMs,
})

/** Settings of the storage write brick, with defaults applied. */
export type StorageWriteConfig = z.output<typeof storageWriteConfig>
