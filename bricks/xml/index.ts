import { type ConfigIssue, defineBrick, type ExecuteContext, Fault, orMissing, passMissing, type VersionDifference } from '../kit'
import { withConfirmedSource } from '../kit/confirmed/confirmed-version'
import { openXml } from '../kit/confirmed/open-xml'
import { readDocument } from '../kit/documents/xml-document'
import { type Reading, readingWith, releasedTwice, STRICT_RULES } from '../kit/releases/reader-rules'
import { describePickedTotals } from '../kit/tables/without-totals'
import { documentText, fieldOutputs, fieldType } from '../kit/text-fields'
import { parsePath } from './path'
import { selectFromDocument, type XmlConfig, xmlConfig } from './select'
import { parseTimePath } from './times'

const read = ({ config, inputs }: ExecuteContext<XmlConfig, never>, reading: Reading) =>
  passMissing(inputs.value, 'value', ...(hasTime(config) ? ['time'] : [])) ??
  selectFromDocument(readDocument(documentText(inputs.value)), config, reading)

const xml = defineBrick({
  id: 'xml',
  version: 2,
  kind: 'transform',
  title: 'XML',
  summary: 'Reads a value or a list of values from XML text, by path.',
  keywords: ['xpath', 'rss', 'atom', 'soap', 'element', 'attribute', 'parse'],
  icon: 'code',
  needs: [],
  config: xmlConfig,
  settingConditions: { unit: { as: ['decimal'] }, fillValues: { as: ['decimal'] }, decimalMark: { as: ['decimal'] } },
  data: {
    parsedFormat: 'XML',
    settingRoles: (config) => ({ content: config }),
    rowChoice: ({ path, take, empty, fillValues }) =>
      path === ''
        ? undefined
        : {
            filter: (path.match(/\[[^\]]*\]/g) ?? []).join('').replace(/[\s'"]/g, ''),
            take,
            skips: empty === 'skip' || fillValues === 'leave-out',
            field: path.replace(/\[[^\]]*\]/g, (filter) => (filter.includes('=') ? filter : '')),
            timeSetting: 'timePath',
          },
  },
  inputs: { value: { title: 'Text', accepts: orMissing(['text']) } },
  outputs: ({ config, inputs }) => fieldOutputs(inputs.value, typeOf(config), hasTime(config)),
  check: ({ config }) => [...checkPath(config.path, parsePath, 'path'), ...checkPath(config.timePath, parseTimePath, 'timePath')],
  summaryPhrase: ({ path }) => (path === '' ? 'read the XML as JSON' : `read ${path} from the XML`),
  editor: {
    autoWireHints: { aside: ['time'] },
    subtitle: ({ path }) => path || 'The whole document',
    rows: (config) => [
      { label: 'Path', value: config.path || 'whole document' },
      { label: 'Read as', value: typeOf(config) },
    ],
  },
  codes: {
    not_xml: {
      title: 'Not valid XML',
      cause: 'The text is a web page or another format, is malformed or truncated, or uses an entity that a DTD defines.',
      remedy: 'Open the source in a browser, and check the line that the message names.',
    },
  },
  execute: readingWith(STRICT_RULES, read),
})

const replaced: VersionDifference<XmlConfig> = {
  differs(config, _, workflow) {
    if (workflow?.expectsReaderChecks) return config.path !== '' && config.take === 'all' ? describePickedTotals(config) : undefined
    return 'This version only warns about an item that may be a total, a fill value such as -999, a count that suggests more pages, and a doubtful decimal mark; version 2 refuses them.'
  },
}

export default withConfirmedSource(
  { ...xml, earlier: [{ ...xml, version: 1, replaced, ...releasedTwice('xml', read) }] },
  { port: 'value', open: (input) => openXml(documentText(input)), differs: () => undefined },
)

const typeOf = (config: XmlConfig): string => (config.path === '' ? 'json' : fieldType(config))

const hasTime = ({ path, timePath }: XmlConfig): boolean => path !== '' && Boolean(timePath)

function checkPath(text: string | undefined, parse: (text: string) => unknown, path: string): ConfigIssue[] {
  try {
    if (text) parse(text)
    return []
  } catch (error) {
    const { code, message, remedy } = Fault.from(error)
    return [{ code, message: `${message} ${remedy}`, path }]
  }
}
