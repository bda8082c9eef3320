/** What a stand-in becomes in a text, so that a field that was computed from a package can be recognised. */
export const STAND_IN_TEXT = '<from a package>';

/**
 * JavaScript that prepares an empty context of `node:vm` for a stack's file. It defines `standIn()`, an object that accepts every use and
 * does nothing, and puts one in the place of each global of Node. It is a text, so that none of its objects belongs to the host.
 */
export const STAND_INS = `
const standIns = new WeakSet();
function standIn(isAwaited = false) {
  // a bound function can be called and constructed, and has no fixed property that a proxy would have to return
  const target = function () {}.bind();
  delete target.name;
  delete target.length;
  const proxy = new Proxy(target, {
    get(_, key) {
      if (Object.hasOwn(target, key)) return target[key];
      if (key === Symbol.toPrimitive) return () => ${JSON.stringify(STAND_IN_TEXT)};
      if (key === Symbol.iterator) return () => [standIn(), standIn(), standIn()].values();
      if (typeof key === 'symbol') return undefined;
      if (key !== 'then') return standIn();
      // the result of an await must have no \`then\`, or it would be awaited for ever
      return isAwaited ? undefined : (...callbacks) => Promise.resolve(standIn(true)).then(...callbacks);
    },
    apply: () => standIn(),
    construct: (_, __, subclass) => (subclass === proxy ? standIn() : Object.create(subclass.prototype)),
    // esbuild looks for named imports in an object that has the prototype of the package
    getPrototypeOf: () => new Proxy({}, { get: (_, key) => (key === 'then' ? undefined : proxy[key]) }),
  });
  standIns.add(proxy);
  return proxy;
}
for (const name of hostGlobals.split(' ')) if (!(name in globalThis)) globalThis[name] = standIn();
for (const name of ['require', '__dirname', '__filename', 'importMeta']) globalThis[name] = standIn();
globalThis.global = globalThis;
process.env = {};
globalThis.structuredClone = (value) => value;
const timers = [];
globalThis.setTimeout = globalThis.setImmediate = (callback) => (timers.push(callback), standIn());
`;
