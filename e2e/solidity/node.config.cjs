// Hardhat’s node with its default settings, except for the chain id, which would be that of the local chain.
module.exports = { networks: { hardhat: { chainId: 424242, loggingEnabled: false } } }
