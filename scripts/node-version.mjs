/**
 * Returns an error message if a Node.js version is too old. This file has no imports, so that an old version can load it.
 * @param {string} version as in process.versions.node @returns {string | undefined} undefined for a supported version
 */
export function nodeVersionError(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number)
  if (major > 20 || (major === 20 && minor >= 19)) return undefined
  return `Phat Bricks needs Node.js 20.19 or newer; this is ${version}. Install Node.js 24, the recommended version, from your system or nodejs.org.`
}
