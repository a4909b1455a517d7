// Completes packaging/contracts before `npm pack`, with copies of the files whose source is elsewhere in the repository.
import { cpSync, rmSync } from 'node:fs'
import path from 'node:path'

const root = path.resolve(import.meta.dirname, '../..')

for (const source of ['engine/contracts/interfaces', 'LICENSE']) {
  const copy = path.join(root, 'packaging/contracts', path.basename(source))
  rmSync(copy, { recursive: true, force: true })
  cpSync(path.join(root, source), copy, { recursive: true })
}
