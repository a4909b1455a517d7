import type { InputKind } from './input-kind'

/** For each kind of input, the field’s button and what it will do. */
const kinds: Record<InputKind, { act: string; hint: string }> = {
  sentence: { act: 'Draft', hint: 'Or paste a share link, an API’s URL, a token’s address, a workflow or a job.' },
  link: { act: 'Import', hint: 'This is a link to a workflow. It opens here as your own copy.' },
  workflow: { act: 'Import', hint: 'This is a workflow’s JSON. It opens here as your own copy.' },
  job: { act: 'Convert', hint: 'This is another product’s job. You see what is converted before anything is saved.' },
  url: { act: 'Load', hint: 'This is a source’s URL. It is requested now, and you pick the value from its response.' },
  address: { act: 'Look up', hint: 'This is a contract’s address. You choose among the prices that are found for it.' },
}

/** The texts of the fields that start a workflow. They are separate from the dialog’s texts, which are loaded lazily. */
export const fieldTexts = {
  label: 'Say what you want',
  example: 'ETH/USD from three exchanges every hour, write when it moves 0.5 %',
  short: 'Say what you want, or paste a link',
  kinds,
  chooseFile: 'Choose or drop a workflow or job file',
  fileLabel: 'Import a workflow file',
} as const
