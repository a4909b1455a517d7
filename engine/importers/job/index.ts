import { Fault } from '../../../bricks/kit'
import type { Catalogue } from '../../workflow/compile/catalogue'
import type { Answers, Draft } from '../draft'
import { chainlink } from './chainlink'
import { createLedger } from './ledger'
import { n8n } from './n8n'
import { nodeRed } from './node-red'
import { cleanText, isToml, readData } from './read-text'
import type { Reader } from './reader'
import { tooLarge } from './refuse'
import { createScrubber } from './scrub'
import { switchboard } from './switchboard'

const READERS: readonly Reader[] = [chainlink, switchboard, n8n, nodeRed]

export const MAX_CHARACTERS = 1_000_000
const GELATO = /@gelatonetwork\/|\bWeb3Function\.onRun|"web3FunctionVersion"/
const SUPPORTED_FORMATS_REMEDY =
  'Import a Chainlink job (TOML, or JSON of version 1), a Switchboard feed or job, or a flow exported from n8n or Node-RED.'

/** Whether a text is another product’s file, even a malformed or unsupported one, rather than a sentence or a graph. */
export function isJob(text: string): boolean {
  const clean = cleanText(text.slice(0, MAX_CHARACTERS))
  if (/format\W{1,6}phat\.graph\//.test(clean)) return false
  return isToml(clean) || GELATO.test(clean) || READERS.some(({ signaturePattern }) => signaturePattern.test(clean))
}

/**
 * Drafts another product’s job. Credentials are removed before it is converted. @throws {Fault} `not_a_job`, `bad_job`, `too_large`,
 * `too_deep`.
 */
export function draftJob(text: string, options: { catalogue: Catalogue; answers: Answers; fileName?: string | undefined }): Draft {
  if (text.length > MAX_CHARACTERS) throw tooLarge('The file exceeds the 1 MB limit for a job.')
  const clean = cleanText(text)
  if (GELATO.test(clean))
    throw new Fault('not_a_job', 'This file is part of a Gelato Web3 Function. Its logic is a program, which cannot be converted.', {
      remedy: 'Describe it in a sentence, or start from a template and move its logic into a Script brick.',
    })
  const data = isJob(clean) || /^\s*[[{]\s*["{]/.test(clean) ? readData(clean) : undefined
  const reader = READERS.find(({ matches }) => matches(data))
  if (!reader) throw new Fault('not_a_job', 'This text is not in a supported job format.', { remedy: SUPPORTED_FORMATS_REMEDY })
  const scrubber = createScrubber()
  const ledger = createLedger(reader.from, options.catalogue, options.answers, scrubber)
  const name = scrubber.text((options.fileName ?? '').replace(/^.*[\\/]|\.\w+$/g, '')) || 'Imported job'
  return reader.read(scrubber.data(reader.strip?.(data, ledger.dropped) ?? data), ledger, name)
}
