import { insertBound, openDemoFeed } from '../editor-steps'
import type { Example } from '../reader'

export const follow: Example = async (reader) => {
  await openDemoFeed(reader)
  await insertBound(reader)
  await reader.save('public/docs/editor-insert.png')
}
