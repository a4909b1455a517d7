/** Escapes what would end a table cell, or be read as an HTML tag outside a code span. @param {string} text */
const escapeCell = (text) =>
  text
    .replaceAll('\n', ' ')
    .replaceAll('|', '\\|')
    .replace(/`[^`]*`|</g, (match) => (match === '<' ? '\\<' : match))

/** @param {string[]} header @param {string[][]} rows */
export function table(header, rows) {
  const line = (/** @type {string[]} */ cells) => `| ${cells.map(escapeCell).join(' | ')} |`
  return [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)].join('\n')
}

/**
 * Replaces what a page has between `<!-- generated:NAME -->` and `<!-- /generated -->`.
 * @param {string} file names the page in errors @param {string} text @param {Record<string, string>} parts the Markdown for each name
 * @throws unless the page has exactly one pair of markers for each part, and no other marker
 */
export function fillGenerated(file, text, parts) {
  const names = Object.keys(parts)
  const pairs = /(<!-- generated:([a-z-]+) -->\n)(?:(?!<!-- generated:)[\s\S])*?(<!-- \/generated -->)/g
  const found = [...text.matchAll(pairs)].map(([, , name]) => name)
  if (String(found.sort()) !== String(names.sort()) || text.match(/<!-- \/?generated/g)?.length !== 2 * names.length)
    throw new Error(`${file} must have “<!-- generated:NAME -->” and then “<!-- /generated -->” once for each of: ${names.join(', ')}.`)
  return text.replace(pairs, (_, start, name, end) => `${start}\n${parts[name]}\n\n${end}`)
}

/**
 * Wraps a command’s help to the width of a page. An option’s description continues in its own column.
 * @param {string} help @param {number} width
 */
export function wrapHelp(help, width) {
  // A sentence that the help itself has wrapped is joined first.
  const lines = help.replace(/^(?!.* {2}|phat )(\S.{100,}[^.\n])\n(?=[^\s-])(?!phat )/gm, '$1 ').split('\n')
  return lines
    .flatMap((line) => {
      const indent = /^ *\S.*? {2,}|^ */.exec(line)?.[0].length ?? 0
      const rows = line.slice(indent).match(new RegExp(`\\S.{0,${width - indent - 1}}(?= |$)|\\S+`, 'g')) ?? ['']
      return rows.map((row, at) => (at === 0 ? line.slice(0, indent) : ' '.repeat(indent)) + row)
    })
    .join('\n')
}
