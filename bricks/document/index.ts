import { defineBrick } from '../kit'
import { agreeOnDocument } from './agree'
import { documentConfig } from './config'

export default defineBrick({
  id: 'document',
  version: 1,
  kind: 'agree',
  title: 'Whole document',
  summary: 'Agrees on a whole JSON document: numbers by their median, and everything else only if identical.',
  keywords: ['nested', 'deep', 'response', 'consensus', 'aggregate'],
  icon: 'file-json',
  needs: [],
  config: documentConfig,
  inputs: { value: { title: 'Document', accepts: ['json'] } },
  outputs: { value: 'json' },
  summaryPhrase: () => 'agree on the whole document',
  editor: {
    subtitle: () => 'Agree',
    rows: ({ maxDispersion, without }) => [
      { label: 'Tolerance', value: `${maxDispersion}\u00a0%` },
      ...(without.length > 0 ? [{ label: 'Ignore fields', value: without.join(', ') }] : []),
    ],
  },
  agree: agreeOnDocument,
  agreement: {
    remedy: 'In Whole document, add fields that change with each request to “Ignore fields”. If numbers differ, raise “Tolerance”.',
  },
})
