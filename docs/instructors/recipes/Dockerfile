# An image that grades submissions on your own machines. autolab.Dockerfile builds on it.
# It contains your hidden tests, so keep it private. The kit's .dockerignore keeps the solutions out.
#
# In the kit's folder: docker build --file docs/instructors/recipes/Dockerfile --tag raftlab .
# Grade a class: RAFTLAB_SALT=$(cat salt.txt) docker run --rm --network none --env RAFTLAB_SALT \
#   --volume "$PWD/..:/work" raftlab grade /work/class --out /work/grades
FROM node:26-bookworm-slim

RUN apt-get update \
  && apt-get install --yes --no-install-recommends bubblewrap ca-certificates curl gh git make python3 unzip util-linux \
  && rm -rf /var/lib/apt/lists/*

# The course's Go, with its standard library compiled, so that no submission waits for that. A course without Go can delete this block.
COPY .go-version /tmp/go-version
ENV GOCACHE=/var/cache/go
RUN curl --fail --silent --show-error --location \
    "https://go.dev/dl/go$(tr -d 'go[:space:]' < /tmp/go-version).linux-$(dpkg --print-architecture).tar.gz" \
    | tar --extract --gzip --directory /usr/local \
  && ln -s /usr/local/go/bin/go /usr/local/bin/go \
  && CGO_ENABLED=0 GOOS=wasip1 GOARCH=wasm go list -e -export -trimpath std > /dev/null

WORKDIR /kit
COPY . .
# This builds the kit, too.
RUN npm ci --no-audit --no-fund
# An image that can't grade fails here. This also compiles the kit's own Go code.
RUN node .raftlab/cli.js doctor

# A salt that the grader created would vanish with the container. With an empty one, it stops and asks for yours.
ENV RAFTLAB_SALT=""
ENTRYPOINT ["node", "/kit/.raftlab/cli.js"]
CMD ["--help"]
