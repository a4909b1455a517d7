const COMPRESSED = /^(?:gz|gzip|zip|zlib|deflate|br|brotli|zstd|lz4|xz|bzip2|snappy)$/i

/** The error option of a setting that chooses a format. It says that compression is not supported, and lists the formats that are. */
export const compressionError = {
  error: ({ input, values }: { input?: unknown; values: readonly unknown[] }) =>
    typeof input === 'string' && COMPRESSED.test(input) ? `Compression is not supported. Choose one of ${values.join(', ')}.` : undefined,
}
