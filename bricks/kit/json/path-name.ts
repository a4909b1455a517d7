/**
 * Names the field at a JSONPath without the root symbol, for sentences. It is empty for the root itself.
 *
 * @example
 * pathName('$.data.price') // => 'data.price'
 */
export const pathName = (path: string): string => path.replace(/^\$(?:\.(?!\.)|(?=\[)|$)/, '')
