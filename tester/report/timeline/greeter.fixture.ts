/** The members of a Raft class whose S0 greets S1 and S2 with different numbers. Later, S0 throws. */
export const GREETER = `begin() {
  if (this.me === 0) setTimeout(() => this.greetAll(), 10);
  if (this.me === 0) setTimeout(() => this.fail(), 100);
}
greetAll() {
  for (const peer of [1, 2]) void this.greet(peer);
}
async greet(peer) {
  const args = { number: peer * 10 };
  console.log("greets", peer);
  const reply = await this.peers[peer].call("Raft.hello", args);
  this.last = reply.doubled;
}
hello(args) {
  if (args.number > 15) return { doubled: 0 };
  return { doubled: args.number * 2 };
}
fail() {
  throw new Error("enough");
}
getState() {
  return { term: 0, isLeader: false };
}`;
