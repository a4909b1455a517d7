const DECLARATION = /^\s*<\?xml\s[^>]*?\bencoding\s*=\s*["']([^"'>]{1,40})["']/

/**
 * Returns the encoding that the XML declaration at the start of a text names, unless the text can be read as UTF-8. ASCII is a subset of
 * UTF-8. A declaration that was readable in single bytes cannot be in UTF-16, although some serializers write that name above UTF-8.
 */
export function declaredXmlEncoding(start: string): string | undefined {
  const name = DECLARATION.exec(start)?.[1]
  return name === undefined || /^(?:utf-?8|utf-?16(?:le|be)?|(?:us-)?ascii)$/i.test(name) ? undefined : name
}
