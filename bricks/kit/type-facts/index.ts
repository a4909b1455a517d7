export * from './abi'
export * from './canonical'
export * from './display'
export * from './glyph'
