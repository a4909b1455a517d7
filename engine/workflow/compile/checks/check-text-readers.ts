import type { Diagnostic } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'

/** Warns if a source parses its reply as JSON and is wired to a brick that reads another format. Code: `reply_not_text`. */
export function checkTextReaders(nodes: readonly ResolvedNode[]): Diagnostic[] {
  return nodes.flatMap(({ node: { id: node }, brick, config }): Diagnostic[] => {
    const setting = config && brick.source?.plainTextSetting?.(config)
    const format =
      setting && nodes.find((reader) => reader.brick.data?.parsedFormat && reader.from.value?.node === node)?.brick.data?.parsedFormat
    if (!setting || !format) return []
    return [
      {
        severity: 'warning',
        code: 'reply_not_text',
        node,
        path: setting.path,
        message: `${brick.title} parses its response as JSON, so it fails on the ${format} that the next brick reads. Read the response as text.`,
        fix: { kind: 'set-config', title: 'Read the response as text', node, ...setting },
      },
    ]
  })
}
