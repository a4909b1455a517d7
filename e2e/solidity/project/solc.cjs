#!/usr/bin/env node
// The two commands of the native compiler that Forge uses, on top of solc-js, so that no test downloads a compiler.
const { readFileSync } = require('node:fs')

const solc = require(process.env.SOLC_JS)
if (process.argv.includes('--version')) console.log(`Version: ${solc.version()}`)
else console.log(solc.compile(readFileSync(0, 'utf8')))
