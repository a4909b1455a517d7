import { defineBrick } from '../kit'
import { agreeOnDocument } from './agree'
import { documentConfig } from './config'

export default defineBrick({
  id: 'document',
  version: 1,
  kind: 'agree',
  title: 'Whole document',
  summary: 'Agrees on all of a JSON document: on each number by the middle one, on the rest exactly.',
  keywords: ['nested', 'deep', 'reply'],
  icon: 'file-json',
  needs: [],
  config: documentConfig,
  inputs: { value: { title: 'Document', accepts: ['json'] } },
  outputs: { value: 'json' },
  words: () => 'agree on the whole document',
  subtitle: () => 'Agree',
  rows: ({ maxDispersion, without }) => [
    { label: 'Within', value: `${maxDispersion}\u00a0%` },
    ...(without.length > 0 ? [{ label: 'Leave out', value: without.join(', ') }] : []),
  ],
  agree: agreeOnDocument,
})
