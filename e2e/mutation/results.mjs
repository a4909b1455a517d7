// Reads Stryker's results, which follow the mutation-testing-report-schema.

/** `RuntimeError` means that a test file failed outside its tests, for example while it was imported. */
const isCaught = ({ status }) => ['Killed', 'Timeout', 'RuntimeError'].includes(status)

/** Drops the survivors from earlier results, so that the next run tries them again. Stryker would skip those that run on import. */
export const keepCaught = (results) => ({
  ...results,
  files: Object.fromEntries(
    Object.entries(results.files).map(([name, file]) => [
      name,
      { ...file, mutants: file.mutants.filter(({ status }) => status === 'Killed') },
    ]),
  ),
})

function originalOf(source, { start, end }) {
  const lines = source.split('\n').slice(start.line - 1, end.line)
  return lines
    .map((line, at) => line.slice(at === 0 ? start.column - 1 : 0, at === lines.length - 1 ? end.column - 1 : undefined))
    .join(' ')
}

const oneLine = (code) => code.replace(/\s+/g, ' ').replace(/^(.{100}).+/, '$1…')

/** Lists each survivor with its place and replacement, followed by the totals. */
export function describeResults({ files }) {
  const tried = Object.entries(files)
    .flatMap(([name, { source, mutants }]) => mutants.map((mutant) => ({ ...mutant, name, source })))
    .filter(({ status }) => status !== 'Ignored')
    .sort((a, b) => a.name.localeCompare(b.name) || a.location.start.line - b.location.start.line)
  const survivors = tried
    .filter((mutant) => !isCaught(mutant))
    .map(({ name, source, location, replacement, status }) => {
      const note = status === 'NoCoverage' ? '  (no test runs it)' : ''
      return `${name}:${location.start.line}  ${oneLine(originalOf(source, location))}  →  ${oneLine(replacement)}${note}`
    })
  return [...survivors, `${tried.length} tried, ${tried.length - survivors.length} caught, ${survivors.length} survived.`].join('\n')
}
