# An image that grades submissions, for PrairieLearn, Autolab and Classroom 50, and for your own machines.
#
# In the kit's folder: docker build --file docs/recipes/Dockerfile --tag raftlab .
# Grade a class: docker run --rm --network none --volume "$PWD/..:/work" raftlab grade /work/class --out /work/grades
FROM node:24-bookworm-slim

# python3 runs Classroom 50's autograder.py, make and unzip are what Autolab uses.
RUN apt-get update \
  && apt-get install --yes --no-install-recommends bubblewrap make python3 unzip util-linux \
  && rm -rf /var/lib/apt/lists/*

WORKDIR /kit
COPY . .
# This builds the kit, too.
RUN npm ci --no-audit --no-fund

ENTRYPOINT ["node", "/kit/.raftlab/cli.js"]
CMD ["--help"]
