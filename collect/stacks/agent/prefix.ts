import type { AnyStack, Connection } from '../../model/stack.js';
import { survivorsOf } from './survivors.js';
import { connect, connectToVerify } from './values.js';

/** Puts a prefix before each key. Keys and values are the same in every run, so those of an earlier run would hide lost writes. */
export function withKeyPrefix(stack: AnyStack, prefix: string): AnyStack {
  const prefixed = (connection: Connection): Connection => ({
    read: (key) => connection.read(prefix + key),
    write: (key, value) => connection.write(prefix + key, value),
  });
  const changed: Partial<AnyStack> = {
    connect: () => connect(stack).then(prefixed),
    ...(stack.connectToVerify && { connectToVerify: () => connectToVerify(stack).then(prefixed) }),
    ...(stack.survivors && {
      async *survivors() {
        for await (const key of survivorsOf(stack))
          if (key.startsWith(prefix)) yield key.slice(prefix.length);
      },
    }),
  };
  // the user's own functions keep their `this`
  return new Proxy(changed as AnyStack, {
    get(_, name: keyof AnyStack) {
      const value = changed[name] ?? stack[name];
      return typeof value === 'function' ? value.bind(stack) : value;
    },
  });
}
