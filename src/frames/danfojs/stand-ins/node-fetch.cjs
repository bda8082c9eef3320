// node-fetch requires the module punycode, about which Node prints a warning. Node's own fetch does what danfojs asks for.
module.exports = (...args) => fetch(...args);
