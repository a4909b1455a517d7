require('@nomicfoundation/hardhat-ethers')
const { TASK_COMPILE_SOLIDITY_GET_SOLC_BUILD } = require('hardhat/builtin-tasks/task-names')
const { subtask } = require('hardhat/config')

const { version } = require(`${process.env.SOLC_JS}/package.json`)

// Hardhat would otherwise download the compiler.
subtask(TASK_COMPILE_SOLIDITY_GET_SOLC_BUILD, async () => ({
  compilerPath: `${process.env.SOLC_JS}/soljson.js`,
  isSolcJs: true,
  version,
  longVersion: version,
}))

module.exports = { solidity: version, paths: { sources: 'src', cache: 'hardhat-cache' } }
