/** The version of the IANA time zone database that this release uses. */
export const TZDATA_VERSION = '2026f'
